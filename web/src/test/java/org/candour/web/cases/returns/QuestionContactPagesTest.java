package org.candour.web.cases.returns;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.questions.CaseQuestions;
import org.candour.application.cases.returns.Respondents;
import org.candour.application.people.organisations.OrganisationContact;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.AgencyEvent;
import org.candour.domain.journal.ProgressEvent;
import org.candour.domain.journal.QuestionEvent;
import org.candour.domain.tenancy.PersonId;
import org.candour.web.CasePageFixture;
import org.candour.web.TestPageRenderer;
import org.candour.web.common.Link;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("An agency that has sent its return and lost its contact")
class QuestionContactPagesTest {
  private static final String STEP = "scoping-returned";
  private static final Respondents CONFLICTED =
      new Respondents(List.of(), List.of(), Optional.empty(), List.of("Jo Reed"));

  private static List<String> links(boolean questioned, Respondents people) {
    CasePageFixture sent =
        CasePageFixture.withStep("dudley", STEP)
            .with(new AgencyEvent.AgenciesNamed("review-1", Set.of("icb")))
            .reported(
                new ProgressEvent.StepDone(
                    "review-1", STEP, Optional.of("icb"), Optional.of("return"), Map.of()));
    var question =
        new QuestionEvent.QuestionAsked(
            "review-1",
            STEP,
            "icb",
            LocalDate.of(2040, 1, 2),
            QuestionEvent.Cause.PERSON,
            Map.of(QuestionEvent.QuestionAsked.TEXT, new Value.Text("When?")));
    CaseView view = (questioned ? sent.with(question) : sent).view();
    CaseQuestions questions = new CaseQuestions(view, List.of(), false, Map.of(), List.of());
    return new ReturnsPageBuilder(view, Map.of("icb", people), Map.of(), true)
            .build(Optional.empty(), List.of(), questions, Optional.empty(), 1)
            .groups()
            .get(0)
            .conflicts()
            .stream()
            .map(Link::text)
            .toList();
  }

  @Test
  void needs_another_only_while_it_owes_a_reply() {
    var sam =
        new OrganisationContact(
            new PersonId("sam"), "Sam", Optional.empty(), Optional.empty(), false);
    assertThat(links(true, CONFLICTED))
        .singleElement()
        .asString()
        .contains("Jo Reed has a conflict");
    assertThat(links(true, Respondents.NONE))
        .singleElement()
        .asString()
        .endsWith("to reply to a question");
    assertThat(links(true, new Respondents(List.of(sam), List.of(), Optional.empty(), List.of())))
        .isEmpty();
    assertThat(links(false, Respondents.NONE)).isEmpty();
  }

  private static String form(boolean outstanding) {
    return TestPageRenderer.rendered(
        "returns/change.vm",
        new ReturnChangeController.View(
            "Case",
            "Police",
            "/change",
            "/returns",
            "",
            "",
            outstanding,
            true,
            false,
            List.of(),
            List.of()));
  }

  @Test
  void can_have_only_its_contact_changed() {
    assertThat(form(true))
        .contains("Change the contact", "Change the due date", "Close the request");
    assertThat(form(false))
        .contains("Change the contact")
        .doesNotContain("Change the due date", "Close the request");
  }
}
