package org.candour.application.meetings.minutes;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.application.cases.CaseView;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.DecisionEvent;
import org.candour.domain.journal.JournalEvent;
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

  private static String minutes(String step) {
    return minutes(PlanFixture.proposed(), step, "signed-off", Map.of(), MinutesLayout.CURRENT);
  }

  private static String minutes(
      CasePageFixture fixture,
      String step,
      String option,
      Map<String, Value> answers,
      MinutesLayout layout) {
    ItemStanding item =
        fixture
            .meeting((Step.Decision) fixture.type.step(step).orElseThrow())
            .status()
            .items()
            .get(0);
    CaseView view = fixture.view();
    KnownEntry last = Journal.of(view.history()).known().get(view.history().size() - 1);
    JournalEvent agreed =
        new DecisionEvent.DecisionMade(
            "review-1", step, option, answers, Optional.empty(), Optional.empty());
    KnownEntry decision =
        new KnownEntry(last.entry().withEvent(agreed), agreed, last.happened(), false, false);
    MinutedCase minuted = new MinutedCase(item, view, List.of(), List.of(decision), List.of());
    return new CaseMinutes(minuted, layout, Optional.empty(), Optional.empty())
        .passages()
        .toString();
  }
}
