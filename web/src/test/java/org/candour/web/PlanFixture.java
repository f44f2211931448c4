package org.candour.web;

import java.time.LocalDate;
import java.util.Map;
import java.util.Optional;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.ActionPlanEvent;
import org.candour.domain.journal.ProposalEvent;

/** A review whose plan awaits its board: one recommendation has an action, and one is refused. */
public final class PlanFixture {
  public static final String STEP = "action-plan";
  public static final String REFUSAL = "Hire staff. Response: Not accepted. Reason: No capacity.";

  private PlanFixture() {}

  public static CasePageFixture proposed() {
    return CasePageFixture.withStep("mk-together", STEP)
        .with(recommended(1, "Listen."), recommended(2, "Hire staff."))
        .with(
            new ProposalEvent.ActionProposed(
                "proposal-1",
                "review-1",
                Optional.of("recommendation-1"),
                "cnwl",
                Optional.empty(),
                LocalDate.of(2026, 9, 1),
                Map.of(
                    ActionPlanEvent.ActionAgreed.TEXT, new Value.Text("Ring them."),
                    ActionPlanEvent.ActionAgreed.MEASURE, new Value.Text("Ten calls."))),
            new ActionPlanEvent.RecommendationAnswered(
                "recommendation-2",
                ActionPlanEvent.RecommendationAnswered.Response.NOT_ACCEPTED,
                Optional.empty(),
                Map.of(
                    ActionPlanEvent.RecommendationAnswered.REASON,
                    new Value.Text("No capacity."))));
  }

  private static ActionPlanEvent recommended(int number, String text) {
    return new ActionPlanEvent.Recommended(
        "recommendation-" + number,
        "review-1",
        Optional.empty(),
        Map.of(ActionPlanEvent.Recommended.TEXT, new Value.Text(text)));
  }
}
