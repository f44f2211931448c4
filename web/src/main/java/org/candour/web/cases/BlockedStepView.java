package org.candour.web.cases;

import java.util.List;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepStatus;
import org.candour.web.common.ReasonView;

/** A step that cannot start yet, with all the reasons. */
public record BlockedStepView(String name, String owner, List<ReasonView> reasons) {
  static List<BlockedStepView> of(ReviewStatus review) {
    return review.steps().stream()
        .filter(s -> s.state() == StepStatus.State.WAITS)
        .map(
            s ->
                new BlockedStepView(
                    s.step().taskName(), s.step().owner().name(), ReasonView.of(s.waitsFor())))
        .toList();
  }
}
