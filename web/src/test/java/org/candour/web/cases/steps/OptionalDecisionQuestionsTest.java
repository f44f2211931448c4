package org.candour.web.cases.steps;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.web.TestPageRenderer.inOrder;
import static org.candour.web.TestPageRenderer.rendered;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.application.common.command.AgendaCommand;
import org.candour.application.common.command.DecisionCommand;
import org.candour.application.meetings.MeetingView;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.CorrectionEvent;
import org.candour.domain.journal.DecisionEvent;
import org.candour.domain.journal.Disagreement;
import org.candour.domain.pathway.Step;
import org.candour.web.CasePageFixture;
import org.candour.web.TestPageRenderer;
import org.candour.web.cases.CasePageFactory;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;
import org.candour.web.meetings.decision.DecisionForm;
import org.candour.web.meetings.sitting.MeetingPages;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A decision's form, on skipped work and the questions for the report")
class OptionalDecisionQuestionsTest {
  private static final String WHY = "why-not-needed-summaries-requested";
  private static final Value KNOWN = new Value.Text("Another area <b>asked</b> them.");

  private final CasePageFixture kent = CasePageFixture.rapidReview();
  private final CasePageFixture simple = SkippedWorkFixture.undecided();

  private static MeetingView meeting(CasePageFixture scenes, String decision) {
    return scenes.meeting((Step.Decision) scenes.type.step(decision).orElseThrow());
  }

  private String meetingPage(FormData data) {
    return MeetingPages.html(kent, meeting(kent, "decision"), CasePageFixture.NOW, data);
  }

  private DecisionForm meetingForm() {
    MeetingView meeting = meeting(kent, "decision");
    return DecisionForm.of(
            meeting, meeting.status().items().get(0), kent.view(), CasePageFixture.NOW)
        .orElseThrow();
  }

  private static StepForm stepForm(CasePageFixture scenes, String step, String act, FormData data) {
    return StepForm.of(scenes.view(), new StepForm.Target("review-1", step, act), data)
        .orElseThrow();
  }

  private static String html(StepForm form) {
    return TestPageRenderer.html(form.flow(NoticePanel::none, List::of).show());
  }

  private static FormData typed() {
    return TestPageRenderer.formData(
        "option",
        "none",
        "reason",
        "Too soon.",
        "answer-" + WHY,
        KNOWN.displayText(),
        "answer-learning",
        "Share sooner.");
  }

  @Test
  void a_meeting_lists_the_request_but_not_its_returns_or_the_papers_until_it_is_sent() {
    assertThat(meetingPage(FormData.empty()))
        .contains("Work that has not been done", "and the board is told", "answer-" + WHY)
        .doesNotContain("why-not-needed-agency-summaries", "why-not-needed-papers-sent");

    kent.advance();
    assertThat(meetingPage(FormData.empty())).doesNotContain("Work that has not been done");
  }

  @Test
  void a_meeting_offers_the_questions_for_the_report_folded_until_one_is_answered() {
    String summary = "\\s*<summary[^>]*><span[^>]*>Answer the report’s questions now";

    assertThat(meetingPage(FormData.empty()))
        .containsPattern("<details class=\"govuk-details\">" + summary)
        .contains("answer-children-safe", "answer-learning-spread")
        .doesNotContain("answer-case-facts");
    assertThat(meetingPage(typed())).containsPattern(" open>" + summary).contains("Share sooner.");
  }

  @Test
  void none_is_required_and_each_goes_with_a_decision_or_a_disagreement() {
    Map<String, Value> answers = Map.of(WHY, KNOWN, "learning", new Value.Text("Share sooner."));

    assertThat(meetingForm().checkAnswers(FormData.empty().with("option", "none")))
        .map(FieldError::control)
        .doesNotContain("answer-" + WHY, "answer-learning", "answer-children-safe");
    assertThat(meetingForm().command(typed()).answers()).containsAllEntriesOf(answers);
    assertThat(((AgendaCommand.DisagreeOnItem) meetingForm().disagreement(typed())).answers())
        .isEqualTo(answers);
    assertThat(meetingForm().checkAnswers(typed().with("answer-" + WHY, "a".repeat(100_000))))
        .map(FieldError::control)
        .contains("answer-" + WHY);
  }

  @Test
  void a_settlement_starts_with_what_the_meeting_typed() {
    kent.advance()
        .reported(
            new DecisionEvent.DisagreementRaised(
                "review-1",
                "decision",
                Disagreement.toAnswers(
                    "Too soon.", Optional.of("none"), Map.of(WHY, KNOWN, "learning", KNOWN)),
                Optional.empty()));

    FormData start =
        stepForm(kent, "decision", "settle-disagreement", FormData.empty()).initialData();

    assertThat(start.text("answer-learning")).isEqualTo(KNOWN.displayText());
  }

  @Test
  void a_decision_that_was_deferred_starts_with_the_reason_given_then() {
    simple.with(SkippedWorkFixture.decision("defer", Map.of("why-not-needed-visit", KNOWN)));

    FormData start = stepForm(simple, "decide", "decide", FormData.empty()).initialData();

    assertThat(start.text("answer-why-not-needed-visit")).isEqualTo(KNOWN.displayText());
    assertThat(start.text("answer-why-not-needed-returns")).isEmpty();
  }

  @Test
  void without_a_meeting_the_reason_is_asked_for_and_the_case_then_shows_each_state() {
    FormData data =
        TestPageRenderer.formData(
            "option", "none", "answer-why-not-needed-visit", KNOWN.displayText());
    StepForm form = stepForm(simple, "decide", "decide", data);
    assertThat(html(form))
        .contains(
            "Why was “Request agency returns” not needed?",
            "Why was “Visit the school” not needed?")
        .doesNotContain("report’s questions");

    simple.with(
        SkippedWorkFixture.decision("none", ((DecisionCommand.Decide) form.command()).answers()));

    assertThat(tasksPage())
        .containsPattern(inOrder("Gathering", "Not done", "Closed by a decision"))
        .containsPattern(inOrder("<li>Request agency returns", "Not done", "No reason was given."))
        .containsPattern(inOrder("<li>Visit the school", "Not needed", "area &lt;b&gt;asked"))
        .doesNotContain("No longer needed");
    assertThat(simple.view().formatter().of(simple.view().history().get(3)).toString())
        .contains(
            "Work not recorded before the decision", "Why was “Visit the school” not needed?");

    simple.reported(
        new CorrectionEvent.Corrected(
            4, "why-not-needed-returns", Map.of("why-not-needed-returns", KNOWN)));
    assertThat(tasksPage()).doesNotContain("Not done");
  }

  private String tasksPage() {
    return rendered("cases/steps.vm", new CasePageFactory(simple.view()).steps());
  }

  @Test
  void warns_that_the_board_is_told_of_an_absent_partner_only_if_the_quorum_is_recommended() {
    CasePageFixture other = CasePageFixture.withStep("stockport", "panel-decision");

    assertThat(meetingPage(FormData.empty()))
        .contains(
            "the board will be told that it was made without the police.", "value=\"decide\"");
    assertThat(
            MeetingPages.html(
                other, meeting(other, "panel-decision"), CasePageFixture.NOW, FormData.empty()))
        .contains("value=\"decide\"")
        .doesNotContain("absent-partners");
  }
}
