package org.candour.application.common.projection;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.application.common.store.CaseProgress;
import org.candour.application.common.store.ReviewProgressRow;
import org.candour.application.common.store.ReviewProgressRow.Phase;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.progress.ClockSnapshot;
import org.candour.engine.progress.NationalDeadline;
import org.candour.engine.progress.ReviewName;
import org.candour.engine.progress.ReviewOutcome;
import org.candour.engine.progress.ReviewProgress;
import org.candour.engine.progress.ReviewStage;
import org.candour.engine.progress.StatutoryClock;
import org.candour.engine.tasks.Task;

/** Derives the progress projection of a case from its assessment. */
public record ProgressProjector(CaseFile caseFile, Assessment assessment) {
  /** The width of the text columns, in characters. */
  private static final int MAX_TEXT = 200;

  private static final Instant NO_DUE_DATE = Instant.parse("2999-01-01T00:00:00Z");

  /** Projects every review, given its tasks. */
  public CaseProgress project(List<Task> tasks) {
    return new CaseProgress(
        assessment.reviews().stream()
            .filter(review -> !review.type().isMatter())
            .map(review -> row(review, ReviewProgress.of(review, assessment.about()), tasks))
            .toList(),
        tasks);
  }

  private ReviewProgressRow row(ReviewStatus review, ReviewProgress progress, List<Task> tasks) {
    Phase phase = phase(review, progress);
    Optional<ClockSnapshot> clock = progress.clock().map(ClockSnapshot::of);
    Optional<StepStatus> returns = latestRequest(review, progress);
    return new ReviewProgressRow(
        review.review(),
        review.type().id(),
        phase,
        Stream.concat(
                clock.map(ClockSnapshot::dueBefore).stream(),
                tasks.stream()
                    .filter(task -> task.review().equals(review.review()))
                    .flatMap(task -> task.dueBefore().stream()))
            .min(Comparator.naturalOrder())
            .orElse(NO_DUE_DATE),
        stage(review, progress),
        progress.outcome().map(ReviewOutcome::option).orElse(""),
        fit(progress.outcome().map(ReviewOutcome::label).orElse("")),
        returns.map(step -> step.agencies().size()).orElse(0),
        returns.map(step -> step.byAgency().size()).orElse(0),
        clock.map(ProgressProjector::fit),
        fit(progress.phase().or(() -> ReviewName.called(review)).orElse("")),
        NationalDeadline.of(review, assessment, progress.clock()).map(NationalDeadline::due),
        review.steps().stream()
            .anyMatch(step -> step.doneOutside() && review.type().asksForReturn(step.step())),
        review.delay(),
        fit(ReviewName.of(review)));
  }

  /** A case whose reviews have no work left can still owe a duty of its own, such as a notice. */
  private String stage(ReviewStatus review, ReviewProgress progress) {
    if (review.isSetAside()) {
      return "Ended early";
    }
    if (assessment.reviews().stream().allMatch(ReviewStatus::isFinished)
        && !assessment.concluded()) {
      return "Task outstanding";
    }
    return fit(
        progress
            .currentStage()
            .map(ReviewStage::name)
            .orElseGet(() -> afterStages(review, progress)));
  }

  /** A review that has been carried out is no longer just decided, whatever side tasks are left. */
  private static String afterStages(ReviewStatus review, ReviewProgress progress) {
    if (review.owesActionsSince().isPresent()) {
      return "Actions to agree";
    }
    boolean carriedOut =
        progress.outcome().stream()
            .map(outcome -> outcome.decision().step().id())
            .flatMap(
                decision ->
                    progress.stages().stream()
                        .dropWhile(stage -> !stage.contains(decision))
                        .skip(1))
            .anyMatch(stage -> stage.state() == ReviewStage.State.COMPLETED);
    return carriedOut && !review.isFinished() ? "Follow-up" : "";
  }

  private static Phase phase(ReviewStatus review, ReviewProgress progress) {
    if (review.isFinished()) {
      return Phase.COMPLETED;
    }
    boolean initial =
        (progress.outcome().isEmpty() && !ReviewOutcome.mainDecisions(review.type()).isEmpty())
            || progress
                .clock()
                .map(clock -> clock.unit() != StatutoryClock.Unit.MONTH)
                .orElse(progress.outcome().isEmpty());
    return initial ? Phase.INITIAL : Phase.FOLLOW_UP;
  }

  /**
   * Returns the first request that agencies are still answering, or else the last one made. As on
   * the case overview, a step outside the stages does not count once the review is decided.
   */
  private static Optional<StepStatus> latestRequest(ReviewStatus review, ReviewProgress progress) {
    List<StepStatus> requests =
        review.steps().stream()
            .filter(step -> review.type().asksForReturn(step.step()))
            .filter(step -> progress.outcome().isEmpty() || progress.isInStage(step))
            .filter(
                step ->
                    step.state() == StepStatus.State.OPEN
                        ? !step.agencies().isEmpty()
                        : !step.byAgency().isEmpty())
            .toList();
    return requests.stream()
        .filter(step -> step.state() == StepStatus.State.OPEN)
        .findFirst()
        .or(() -> requests.stream().reduce((earlier, later) -> later));
  }

  private static ClockSnapshot fit(ClockSnapshot clock) {
    return new ClockSnapshot(
        fit(clock.caption()),
        clock.steps(),
        clock.start(),
        clock.dueBefore(),
        clock.unit(),
        clock.length(),
        clock.target(),
        clock.countsClosures());
  }

  /** Shortens a text to the width of a projection's column. */
  public static String fit(String text) {
    return text.codePointCount(0, text.length()) <= MAX_TEXT
        ? text
        : text.substring(0, text.offsetByCodePoints(0, MAX_TEXT - 1)) + "…";
  }
}
