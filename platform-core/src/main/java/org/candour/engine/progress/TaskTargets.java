package org.candour.engine.progress;

import java.time.LocalDate;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.candour.domain.journal.ReviewStepKey;
import org.candour.domain.journal.TargetEvent;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;
import org.candour.engine.assessment.ReviewJournalIndex;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.validation.Journal;
import org.candour.engine.validation.KnownEntry;

/**
 * The business unit's own targets for the steps of a case that have no date. A target dates the
 * step's tasks on every list, until the step gets a real date or is done. No email or figure may
 * depend on one, so those read {@code CaseTasks.withoutTargets}.
 */
public record TaskTargets(Map<ReviewStepKey, LocalDate> days) {
  public static final TaskTargets NONE = new TaskTargets(Map.of());

  /** A step that is done and then reopened starts again without a target. */
  public static TaskTargets in(Journal journal) {
    if (journal.activeEntries(TargetEvent.TargetSet.class).findAny().isEmpty()) {
      return NONE;
    }
    Map<ReviewStepKey, LocalDate> days = new HashMap<>();
    for (KnownEntry known : journal.active().toList()) {
      if (known.event() instanceof TargetEvent.TargetSet set) {
        days.compute(
            new ReviewStepKey(set.review(), set.step()), (key, old) -> set.on().orElse(null));
      } else {
        ReviewJournalIndex.completedBy(known.event()).ifPresent(days::remove);
      }
    }
    return new TaskTargets(Map.copyOf(days));
  }

  /** Returns the step's target, if it has one that still applies. */
  public Optional<LocalDate> of(ReviewStatus review, StepStatus step) {
    return Optional.ofNullable(days.get(new ReviewStepKey(review.review(), step.step().id())))
        .filter(day -> canHaveTarget(review, step));
  }

  /**
   * Whether a step can have a target: it is outstanding work in a review, and neither has a date
   * nor will get one when it starts. A target could reveal the outcome of a blind step.
   */
  public static boolean canHaveTarget(ReviewStatus review, StepStatus step) {
    return !review.type().isMatter()
        && !review.type().isOfCase()
        && !review.isFinished()
        && !review.hasBlindStepOutstanding()
        && !step.isDone()
        && isOneTask(review.type(), step.step())
        && step.due().stream().noneMatch(due -> due.isOpen() && due.dueBefore().isPresent())
        && (step.state() != StepStatus.State.WAITS || isUndatedWorkAhead(review, step.step()));
  }

  /** An agency's date is given in its request, and opening a review takes that review's date. */
  private static boolean isOneTask(ReviewType type, Step step) {
    return !(step.owner() instanceof Owner.ByAgency)
        && step.doneWith().isEmpty()
        && step.opens().isEmpty()
        && !type.isAtWill(step);
  }

  /** Until the main decision is made, no one knows which of the steps after it will be needed. */
  private static boolean isUndatedWorkAhead(ReviewStatus review, Step step) {
    return step.limits().stream().noneMatch(limit -> limit.shape().hasDeadline())
        && ReviewOutcome.mainDecisions(review.type()).stream()
            .flatMap(decision -> review.step(decision.id()).stream())
            .noneMatch(
                decision ->
                    !decision.isDone() && review.type().precedes(decision.step().id(), step.id()));
  }
}
