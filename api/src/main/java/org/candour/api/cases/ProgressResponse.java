package org.candour.api.cases;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.candour.api.common.view.DueResponse;
import org.candour.domain.pathway.Step;
import org.candour.domain.time.EventTime;
import org.candour.domain.time.LondonTime;
import org.candour.engine.progress.ReviewOutcome;
import org.candour.engine.progress.ReviewProgress;
import org.candour.engine.progress.ReviewStage;
import org.candour.engine.progress.StatutoryClock;
import org.candour.engine.tasks.Task;

/**
 * A review's progress, as the case page shows it.
 *
 * @param stages the stages in order; empty if the review has none
 * @param outcome the decision on what follows the referral
 * @param clock the statutory clock that is running
 * @param nextTask the reader's most urgent task, or else the one that the review is waiting for
 */
public record ProgressResponse(
    List<StageResponse> stages,
    Optional<DecisionResponse> outcome,
    Optional<ClockResponse> clock,
    Optional<NextTaskResponse> nextTask,
    Optional<String> phase) {

  /** A stage, with the ids of its steps. */
  public record StageResponse(
      String name, ReviewStage.State state, List<String> steps, boolean workNotDone) {}

  /**
   * The outcome of a review.
   *
   * @param awaiting the ids of the endorsements that have yet to be given
   */
  public record DecisionResponse(
      String step, String option, String label, EventTime decided, List<String> awaiting) {}

  /** A statutory clock. */
  public record ClockResponse(
      String caption,
      String headline,
      StatutoryClock.Unit unit,
      int length,
      int position,
      LocalDate start,
      LocalDate due,
      boolean passed,
      DueResponse deadline,
      List<MilestoneResponse> milestones) {}

  /** A step's planned or due date on the clock. */
  public record MilestoneResponse(String step, String label, LocalDate day, boolean done) {}

  /** A task, named as on the home page. */
  public record NextTaskResponse(String step, String name, Optional<LocalDate> due) {}

  static ProgressResponse of(
      ReviewProgress progress, Optional<String> called, Optional<Task> next) {
    return new ProgressResponse(
        progress.stages().stream().map(ProgressResponse::stage).toList(),
        progress.outcome().map(ProgressResponse::outcome),
        progress.clock().map(ProgressResponse::clock),
        next.map(
            task ->
                new NextTaskResponse(
                    task.step(), task.label(), task.dueBefore().map(LondonTime::lastDay))),
        progress.phase().or(() -> called));
  }

  private static StageResponse stage(ReviewStage stage) {
    return new StageResponse(
        stage.name(),
        stage.state(),
        stage.steps().stream().map(s -> s.step().id()).toList(),
        stage.hasWorkNotDone());
  }

  private static DecisionResponse outcome(ReviewOutcome outcome) {
    return new DecisionResponse(
        outcome.decision().step().id(),
        outcome.option(),
        outcome.label(),
        outcome.decided(),
        outcome.awaiting().stream().map(Step::id).toList());
  }

  private static ClockResponse clock(StatutoryClock clock) {
    return new ClockResponse(
        clock.caption(),
        clock.headline(),
        clock.unit(),
        clock.length(),
        clock.position(),
        clock.start(),
        clock.due(),
        clock.passed(),
        DueResponse.all(List.of(clock.deadline())).get(0),
        clock.marks().stream()
            .map(mark -> new MilestoneResponse(mark.step(), mark.label(), mark.day(), mark.done()))
            .toList());
  }
}
