package org.candour.application.meetings.minutes;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.application.cases.CaseView;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.DecisionEvent;
import org.candour.domain.pathway.SkipReason;
import org.candour.domain.pathway.Step;
import org.candour.engine.meetings.MeetingStatus.ItemStanding;
import org.candour.engine.validation.Journal;
import org.candour.engine.validation.KnownEntry;
import org.candour.web.CasePageFixture;
import org.candour.web.PlanFixture;
import org.junit.jupiter.api.Test;

/** Is in this module because it needs a case under a bundled framework. */
class CaseMinutesTest {
  @Test
  void give_each_response_only_for_the_item_that_agrees_the_plan() {
    assertThat(minutes(PlanFixture.STEP)).contains("Listen.", PlanFixture.REFUSAL);
    assertThat(minutes("final-report")).doesNotContain("Hire staff.");
  }

  @Test
  void label_answers_as_the_report_does_except_in_a_released_layout() {
    CasePageFixture dudley = CasePageFixture.withStep("dudley", "pack-shared");
    Map<String, Value> answers =
        Map.of(
            "reasons", new Value.Text("It was serious."),
            "immediate-danger", new Value.YesNo(false),
            "national-review", new Value.Text("The issues are local."));

    assertThat(minutes(dudley, "rapid-review", "none", answers, MinutesLayout.CURRENT))
        .contains("Reasons", "Immediate action needed", "National review")
        .doesNotContain("?");
    assertThat(minutes(dudley, "rapid-review", "none", answers, MinutesLayout.NUMBERED))
        .contains("What are the reasons for this decision?", "Is a national review needed");
  }

  @Test
  void say_that_work_was_not_needed_if_the_decision_says_why_and_otherwise_that_it_was_not_done() {
    CasePageFixture fixture = CasePageFixture.withStep("mk-together", "strategy-minutes");
    String decision =
        fixture.type.step("strategy-minutes").orElseThrow().guard().neededUntil().orElseThrow();
    Map<String, Value> answers =
        Map.of(SkipReason.keyOf("strategy-minutes"), new Value.Text("No meeting was held."));
    DecisionEvent.DecisionMade made =
        new DecisionEvent.DecisionMade(
            "review-1", decision, "none", answers, Optional.empty(), Optional.empty());

    assertThat(minutes(fixture, made.skipping(List.of("strategy-minutes")), MinutesLayout.CURRENT))
        .containsSubsequence(
            "Not needed: Obtain the strategy meeting minutes", "No meeting was held.")
        .doesNotContain("Work not recorded", "?");
    assertThat(
            minutes(
                fixture,
                made.skipping(List.of("strategy-minutes", "agency-information")),
                MinutesLayout.CURRENT))
        .contains("Work not recorded before the decision: “Request agency returns”.");
  }

  private static String minutes(String step) {
    return minutes(PlanFixture.proposed(), step, "signed-off", Map.of(), MinutesLayout.CURRENT);
  }

  private static String minutes(
      CasePageFixture fixture,
      String step,
      String option,
      Map<String, Value> answers,
      MinutesLayout layout) {
    return minutes(
        fixture,
        new DecisionEvent.DecisionMade(
            "review-1", step, option, answers, Optional.empty(), Optional.empty()),
        layout);
  }

  private static String minutes(
      CasePageFixture fixture, DecisionEvent.DecisionMade agreed, MinutesLayout layout) {
    ItemStanding item =
        fixture
            .meeting((Step.Decision) fixture.type.step(agreed.step()).orElseThrow())
            .status()
            .items()
            .get(0);
    CaseView view = fixture.view();
    KnownEntry last = Journal.of(view.history()).known().get(view.history().size() - 1);
    KnownEntry decision =
        new KnownEntry(last.entry().withEvent(agreed), agreed, last.happened(), false, false);
    MinutedCase minuted = new MinutedCase(item, view, List.of(), List.of(decision), List.of());
    return new CaseMinutes(minuted, layout, Optional.empty(), Optional.empty())
        .passages()
        .toString();
  }
}
