package org.candour.engine.progress;

import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;
import org.candour.domain.pathway.StepLabels;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.assessment.StepStatus.State;

/**
 * A summary of one review. It is derived only from the status given, so a status that was filtered
 * for a reader reveals nothing more through it.
 *
 * @param stages the stages in order; empty if the framework names none and has no decision
 * @param outcome the decision on what follows the referral, once it has been made
 * @param clock the statutory clock that is running, if any
 * @param phase a matter's status, which only the API gives for a case review; empty until a step
 *     with a phase opens, and once nothing is outstanding
 */
public record ReviewProgress(
    List<ReviewStage> stages,
    Optional<ReviewOutcome> outcome,
    Optional<StatutoryClock> clock,
    Optional<String> phase) {
  public ReviewProgress {
    stages = List.copyOf(stages);
  }

  /** Summarises a review as it is at {@code now}. */
  public static ReviewProgress of(ReviewStatus review, Instant now) {
    Optional<ReviewOutcome> outcome = ReviewOutcome.of(review);
    List<ReviewStage> stages = new StageCalculator(review, outcome).stages();
    return new ReviewProgress(
        stages, outcome, new ClockSelector(review, now).running(), phase(review, stages));
  }

  /** Summarises only the stages and the outcome, which is all that the order of tasks needs. */
  public static ReviewProgress withoutClockOrPhase(ReviewStatus review) {
    Optional<ReviewOutcome> outcome = ReviewOutcome.of(review);
    return new ReviewProgress(
        new StageCalculator(review, outcome).stages(), outcome, Optional.empty(), Optional.empty());
  }

  /** Returns the steps of each stage of a type, in order. Side tasks are in none. */
  public static Map<StepLabels.Stage, List<Step>> stagesOf(ReviewType type) {
    return PathwayOutline.of(type).stages();
  }

  /** Whether a step has a clock other than the one that measures the referral. */
  public static boolean isOnLaterClock(ReviewType type, Step step) {
    PathwayOutline outline = PathwayOutline.of(type);
    return outline.clocks().values().stream()
        .anyMatch(
            steps ->
                steps.contains(step) && Collections.disjoint(steps, outline.measured().steps()));
  }

  /**
   * The furthest phase reached, ignoring steps that opened early in a stage that is still to come.
   */
  private static Optional<String> phase(ReviewStatus review, List<ReviewStage> stages) {
    if (review.isFinished()) {
      return Optional.empty();
    }
    int current =
        IntStream.range(0, stages.size())
            .filter(i -> stages.get(i).state() == ReviewStage.State.CURRENT)
            .findFirst()
            .orElse(stages.size());
    // Inferred stages omit many steps, so they cannot say which is furthest.
    List<ReviewStage> ordered = StageCalculator.declaresStages(review.type()) ? stages : List.of();
    return review.steps().stream()
        .filter(
            step ->
                step.step().labels().phase().isPresent()
                    && (isActionable(step) || step.state() == State.MET))
        .filter(step -> step.state() == State.MET || position(step, ordered) <= current)
        .sorted(Comparator.comparingInt(step -> position(step, ordered)))
        .reduce((earlier, later) -> later)
        .flatMap(step -> step.step().labels().phase());
  }

  private static int position(StepStatus step, List<ReviewStage> stages) {
    return IntStream.range(0, stages.size())
        .filter(i -> stages.get(i).contains(step.step().id()))
        .findFirst()
        .orElse(0);
  }

  /** Returns the stage that the review has reached; empty if it has none or all are finished. */
  public Optional<ReviewStage> currentStage() {
    return stages.stream().filter(stage -> stage.state() == ReviewStage.State.CURRENT).findFirst();
  }

  /** Whether a step belongs to one of the stages, rather than being a side task. */
  public boolean isInStage(StepStatus step) {
    return stages.stream().anyMatch(stage -> stage.contains(step.step().id()));
  }

  /** An endorser who has sent a decision back has nothing to do until it is made again. */
  public static boolean isActionable(StepStatus step) {
    return (step.state() == State.OPEN && step.step().doneWith().isEmpty())
        || step.state() == State.WITH_LADDER
        || (step.state() == State.RETURNED && !(step.step() instanceof Step.Endorsement));
  }

  /**
   * Returns a step's stage. One with no stage, or left over from an earlier one, ranks with the
   * current stage.
   */
  public int stageIndex(String step) {
    int index = 0;
    for (int i = 0; i < stages.size(); i++) {
      ReviewStage stage = stages.get(i);
      if (stage.state() == ReviewStage.State.CURRENT || stage.contains(step)) {
        index = i;
      }
    }
    return index;
  }
}
