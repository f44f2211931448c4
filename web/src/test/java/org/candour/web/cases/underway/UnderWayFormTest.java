package org.candour.web.cases.underway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.web.TestPageRenderer.formData;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.candour.application.common.command.AddReviewUnderWay;
import org.candour.application.common.policytext.TemplateParameters;
import org.candour.application.common.store.history.PastReview;
import org.candour.config.published.YamlPolicyTexts;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.engine.underway.UnderWayOutline;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("The form for a review already under way")
class UnderWayFormTest {
  private static final LocalDate TODAY = LocalDate.of(2027, 1, 4);
  private static final YamlPolicyTexts TEXTS = new YamlPolicyTexts();
  private static final UnderWayOutline OUTLINE =
      UnderWayOutline.of(
              TEXTS.framework(
                  TEXTS.begun(
                      "children",
                      new TemplateParameters(
                          new PartnershipId("northshire"),
                          "Northshire",
                          "england-and-wales",
                          TODAY))),
              "rapid-review")
          .orElseThrow();

  private static UnderWayForm form(FormData data) {
    return new UnderWayForm(OUTLINE, data, TODAY);
  }

  @ParameterizedTest
  @ValueSource(strings = {"26/8/2026", "26.08.26", "26th August 2026", "2026-08-26"})
  void reads_a_date_as_people_write_it(String typed) {
    assertThat(form(formData("received", typed)).command().received()).isEqualTo("2026-08-26");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"", "31/2/2026", "August 2026", "about 26/8/2026", "8/26/2026", "not known"})
  void takes_no_outcome_without_an_exact_date(String typed) {
    assertThat(
            form(formData(
                    "received",
                    "1/2/2026",
                    "step-decision",
                    typed,
                    "outcome-step-decision",
                    "none"))
                .errors(List.of()))
        .extracting(FieldError::control)
        .containsExactly("step-decision");
  }

  @Test
  void takes_each_subjects_date_of_death() {
    UnderWayForm form =
        form(
            formData(
                "subject-died-on",
                "3/8/2026",
                "others",
                "1",
                "other-0-name",
                "Oscar",
                "other-0-died-on",
                "4/8/2026"));
    var family = form.command().referral().family().orElseThrow();

    assertThat(List.of(family.subject(), family.relatives().get(0)))
        .extracting(details -> details.get("died-on").displayText())
        .containsExactly("3 August 2026", "4 August 2026");
  }

  @Test
  void starts_from_an_imported_review() {
    PastReview past =
        new PastReview(
            "past-1",
            "RR 2026/07",
            "rapid-review",
            "Child K",
            "local-review",
            new PastReview.Dates(
                LocalDate.of(2026, 8, 26),
                Optional.of(LocalDate.of(2026, 9, 15)),
                Optional.of(LocalDate.of(2026, 9, 17)),
                Optional.empty(),
                Optional.empty(),
                Optional.empty()),
            List.of(),
            "",
            "",
            LocalDate.of(2026, 12, 21),
            List.of());
    AddReviewUnderWay command = form(PastReviewPrefill.of(past, OUTLINE)).command();
    assertThat(command.continues()).contains("past-1");
    assertThat(command.received()).isEqualTo("2026-08-26");
    assertThat(command.steps())
        .extracting(step -> step.step() + " " + step.on() + " " + step.outcome().orElse("done"))
        .containsExactly("decision 2026-09-15 local-review", "outcome-sent 2026-09-17 done");
  }
}
