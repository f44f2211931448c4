package org.candour.web.cases.referral;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.web.TestPageRenderer.formData;
import static org.candour.web.TestPageRenderer.rendered;
import static org.junit.jupiter.api.Assertions.assertTrue;

import jakarta.ws.rs.core.MultivaluedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.referral.SentReferral;
import org.candour.domain.criteria.Value;
import org.candour.engine.protections.RestrictedWords;
import org.candour.engine.reports.ReviewAnswers;
import org.candour.web.CasePageFixture;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.Question;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@Tag("sampled")
@DisplayName("The form of a referral")
class ReferralFormTest {
  @ParameterizedTest
  @MethodSource("org.candour.web.CasePageFixture#sample")
  void is_offered_unless_it_is_assurance(CasePageFixture scenes) {
    assertTrue(
        rendered(
                    "cases/referral/types.vm",
                    new ReviewTypeChoicePage(
                        "", "", ReviewTypeOption.of(scenes.caller(), "/p/x/refer")))
                .contains("/refer/" + scenes.type.id())
            != scenes.type.isAssurance());
  }

  @ParameterizedTest
  @MethodSource("org.candour.web.CasePageFixture#sample")
  void into_a_case_shows_what_is_known_and_does_not_ask_it_again(CasePageFixture scenes) {
    CaseView view = scenes.view();
    var outline =
        new ReferralOutline(
            ReferralForm.blank(scenes.type.id(), scenes.caller(), Optional.of(view)));

    assertThat(outline.steps()).map(ReferralStep::slug).isSubsetOf("you", "happened");
    for (String fact : scenes.type.referral().facts()) {
      assertThat(outline.stepOf("fact-" + fact)).as(fact).isEmpty();
    }
    if (!scenes.type.referral().facts().isEmpty()) {
      assertThat(ReferralSectionsTest.html(outline, "check"))
          .contains("Case details already recorded", "/cases/T-2026-0001/facts");
    }
  }

  private static ReferralOutline into(String type, Map<String, Value> facts) {
    CasePageFixture fixture = CasePageFixture.first(each -> each.type.id().equals(type));
    CaseView view = fixture.referredWith(facts).view();
    return new ReferralOutline(ReferralForm.blank(type, fixture.caller(), Optional.of(view)));
  }

  @Test
  void into_a_case_repeats_a_known_answer_and_asks_no_date_of_death_for_the_living() {
    ReferralOutline known = into("case-referral", Map.of("ofsted-told", new Value.YesNo(true)));
    Map<String, Value> alive =
        Map.of(
            "died",
            new Value.YesNo(false),
            "died-on",
            new Value.NotKnown(),
            "subject",
            new Value.Choice("adult"));

    assertThat(known.stepOf("answer-ofsted-told")).isEmpty();
    assertThat(known.form().openReviewCommand().answers()).containsKey("ofsted-told");
    assertThat(into("adult-rapid-review", alive).stepOf("fact-died-on")).isEmpty();
  }

  private static ReferralForm askingForFamily(String... namesAndValues) {
    CasePageFixture fixture =
        CasePageFixture.first(
            each ->
                each.type.referral().questions().stream()
                    .anyMatch(ask -> ask.field().id().equals("family")));

    return new ReferralForm(
        fixture.type, fixture.caller(), formData(namesAndValues), Optional.empty());
  }

  @Test
  void asks_for_the_family_once_and_offers_not_known_for_required_questions() {
    ReferralForm form = askingForFamily();
    ReferralOutline outline = new ReferralOutline(form);

    assertThat(ReferralSectionsTest.html(outline, "family"))
        .contains("answer-family-none")
        .doesNotContain("Add an entry");
    assertThat(ReferralSectionsTest.html(outline, "happened"))
        .contains("answer-summary-unknown")
        .containsPattern("name=\"answer-immigration-status\"[^>]*value=\"not-known\"")
        .doesNotContain("answer-family");
    assertThat(form.errors()).extracting(FieldError::control).contains("answer-family");
  }

  @Test
  void an_unsafe_address_is_kept_only_where_it_is_protected() {
    var referral =
        askingForFamily(
                "relative-1-name",
                "Sam",
                "relative-1-address",
                "The Refuge",
                "relative-1-do-not-contact",
                "yes")
            .command();

    assertThat(referral.answers().toString())
        .contains("Sam", RestrictedWords.MARKER)
        .doesNotContain("Refuge");
    assertThat(referral.family().toString()).contains("Refuge");
    assertThat(referral.family().orElseThrow().relatives().get(0))
        .containsEntry("do-not-contact", new Value.YesNo(true))
        .containsEntry("hide-address", new Value.YesNo(true));
  }

  @Test
  void the_familys_addresses_are_not_circulated_or_drafted_into_a_new_report() {
    CasePageFixture fixture = CasePageFixture.withStep("stockport", "circulated");
    var referral =
        askingForFamily(
                "relative-1-name",
                "Sam",
                "relative-1-address",
                "Mill Row",
                "fact-address",
                "Elm Way")
            .command();
    SentReferral sent = new SentReferral(referral, fixture.framework, List.of());

    assertThat(sent.namedParts().stream().map(SentReferral.Part::answers).toList().toString())
        .contains("Address: Mill Row", "Elm Way");
    assertThat(sent.partsToCirculate().stream().map(SentReferral.Part::answers).toList().toString())
        .contains("Name: Sam")
        .doesNotContain("Mill Row", "Elm Way");
    assertThat(draftedFamily(fixture.view(), true)).contains("Name:").doesNotContain("Address:");
    assertThat(draftedFamily(fixture.view(), false)).as("an older report").contains("Address:");
  }

  private static String draftedFamily(CaseView view, boolean current) {
    var review = view.assessment().reviews().get(0);
    var template = review.type().report().orElseThrow();
    return new ReviewAnswers(
            view.framework(), view.assessment().facts(), review, view.referrals(), current)
        .to("family", template)
        .findFirst()
        .orElseThrow()
        .text();
  }

  @Test
  void relatives_answer_the_frameworks_question_about_the_family() {
    ReferralForm form =
        askingForFamily("relative-1-name", "Sam Reed", "relative-1-relationship", "father");

    assertThat(form.errors()).extracting(FieldError::control).doesNotContain("answer-family");
    assertThat(form.command().family()).isPresent();
    assertThat(form.command().answers().get("family"))
        .isEqualTo(
            new Value.Rows(
                List.of(
                    Map.of(
                        "name",
                        new Value.Text("Sam Reed"),
                        "relationship",
                        new Value.Text("Father"),
                        "born",
                        new Value.NotKnown(),
                        "address",
                        new Value.NotKnown()))));
  }

  @Test
  void no_family_is_an_answer_unless_a_relative_is_added() {
    assertThat(askingForFamily("answer-family-none", "yes").command().answers())
        .containsEntry("family", new Value.Nil());
    assertThat(askingForFamily("answer-family-none", "yes", "relative-1-name", "Sam").errors())
        .extracting(FieldError::control)
        .contains("answer-family");
  }

  @ParameterizedTest
  @MethodSource("org.candour.web.CasePageFixture#sample")
  void asks_each_question_once(CasePageFixture scenes) {
    assertThat(
            questions(
                    new ReferralForm(
                        scenes.type, scenes.caller(), FormData.empty(), Optional.empty()))
                .map(Question::label))
        .doesNotHaveDuplicates();
  }

  private static Stream<Question> questions(ReferralForm form) {
    ReferralOutline outline = new ReferralOutline(form);
    return outline.steps().stream()
        .flatMap(step -> outline.controls(step).stream())
        .map(control -> control.question().apply(List.of()));
  }

  private static ReferralForm domesticHomicide(Map<String, String> fields) {
    CasePageFixture fixture =
        CasePageFixture.first(each -> each.type.id().equals("domestic-homicide-rapid-review"));
    return new ReferralForm(
        fixture.type,
        fixture.caller(),
        new FormData(new MultivaluedHashMap<>(fields)),
        Optional.empty());
  }

  @Test
  void a_case_detail_answers_the_same_question_of_the_referral() {
    ReferralForm form =
        domesticHomicide(
            Map.of(
                "fact-domestic-death", "yes",
                "fact-dhr-route", "police-notice",
                "answer-written-notice", "yes",
                "answer-reason", "A death at home."));

    assertThat(form.errors())
        .extracting(FieldError::control)
        .noneMatch(control -> control.startsWith("fact-") || control.startsWith("answer-"));
    assertThat(form.command().answers())
        .containsEntry("dhr-route", new Value.Choice("police-notice"))
        .containsEntry("written-notice", new Value.YesNo(true));
  }

  @Test
  void marks_the_case_details_that_it_needs_and_points_to_those_left_blank() {
    ReferralForm form = domesticHomicide(Map.of());

    assertThat(form.fields().stream().map(fact -> form.factQuestion(fact, List.of())))
        .filteredOn(Question::required)
        .extracting(Question::name)
        .containsExactlyInAnyOrder("fact-domestic-death", "fact-dhr-route");
    assertThat(form.errors())
        .extracting(FieldError::control)
        .contains("fact-domestic-death", "fact-dhr-route")
        .doesNotContain("answer-dhr-route", "answer-written-notice");
  }

  @Test
  void says_that_an_answer_to_a_question_that_does_not_apply_is_not_saved() {
    ReferralForm form =
        domesticHomicide(
            Map.of("fact-dhr-route", "police-notice", "answer-lessons", "Share more."));
    assertThat(ReferralSectionsTest.html(new ReferralOutline(form), "check"))
        .containsOnlyOnce("Your answer will not be saved");
  }
}
