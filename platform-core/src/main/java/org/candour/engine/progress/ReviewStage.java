package org.candour.engine.progress;

import java.util.List;
import java.util.Map;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;
import org.candour.domain.pathway.StepLabels;
import org.candour.engine.assessment.StepStatus;

/**
 * One stage of a review.
 *
 * @param steps its steps; empty for the referral, which is always the first stage
 */
public record ReviewStage(String name, State state, List<StepStatus> steps) {
  public ReviewStage {
    steps = List.copyOf(steps);
  }

  /** Returns the steps of each stage after the referral, in order. A step may be in no stage. */
  public static Map<StepLabels.Stage, List<Step>> stepsOf(ReviewType type) {
    return PathwayOutline.of(type).stages();
  }

  public boolean contains(String step) {
    for (StepStatus status : steps) {
      if (status.step().id().equals(step)) {
        return true;
      }
    }
    return false;
  }

  /** Whether a decision skipped any of its steps without giving a reason. */
  public boolean hasWorkNotDone() {
    return steps.stream().anyMatch(StepStatus::notDone);
  }

  /** The state of a stage. At most one stage of a review is current. */
  public enum State {
    COMPLETED,
    CURRENT,
    /** Begun and unfinished, alongside the current stage. */
    IN_PROGRESS,
    NOT_STARTED,
    NOT_NEEDED
  }
}
