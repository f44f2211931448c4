package org.candour.application.meetings.minutes;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.application.cases.CaseView;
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

  private static String minutes(String step) {
    CasePageFixture fixture = PlanFixture.proposed();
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
            "review-1", step, "signed-off", Map.of(), Optional.empty(), Optional.empty());
    KnownEntry decision =
        new KnownEntry(last.entry().withEvent(agreed), agreed, last.happened(), false, false);
    MinutedCase minuted = new MinutedCase(item, view, List.of(), List.of(decision), List.of());
    return new CaseMinutes(minuted, Optional.empty(), Optional.empty()).passages().toString();
  }
}
