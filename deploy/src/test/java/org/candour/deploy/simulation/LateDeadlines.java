package org.candour.deploy.simulation;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.candour.domain.journal.DecisionEvent;
import org.candour.domain.journal.ProgressEvent;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepDeadline;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.validation.KnownEntry;

/**
 * Remembers the late work that a case's steps once showed, and stopped showing when work was sent
 * back. It never reads the product's own record of that, which it is there to check.
 */
final class LateDeadlines {
  private record Cleared(long by, StepDeadline deadline) {}

  private final List<Cleared> cleared = new ArrayList<>();

  private List<StepDeadline> shown = List.of();
  private List<KnownEntry> active = List.of();
  private long lastSeen;

  static Stream<StepDeadline> onSteps(ReviewStatus review) {
    return Stream.concat(review.steps().stream(), review.retired().stream())
        .flatMap(StepStatus::occurrences)
        .flatMap(step -> step.due().stream());
  }

  /** Call it just before and after each act. */
  void watch(CaseState state) {
    List<StepDeadline> now =
        state.assessment().reviews().stream()
            .flatMap(review -> onSteps(review).filter(due -> isOneOff(review, due)))
            .toList();
    active = state.file().journal().active().toList();
    for (KnownEntry entry : active) {
      if (entry.sequence() > lastSeen
          && (entry.event() instanceof DecisionEvent
              || entry.event() instanceof ProgressEvent.StepDone)) {
        shown.stream()
            .filter(was -> isCleared(was, now))
            .forEach(was -> cleared.add(new Cleared(entry.sequence(), was)));
      }
      lastSeen = Math.max(lastSeen, entry.sequence());
    }
    shown = now;
  }

  /** Withdrawing the entry that sent work back puts its deadlines on the steps again. */
  Stream<StepDeadline> clearedFrom(ReviewStatus review) {
    return cleared.stream()
        .filter(each -> active.stream().anyMatch(entry -> entry.sequence() == each.by()))
        .map(Cleared::deadline)
        .filter(due -> due.review().equals(review.review()));
  }

  /** Whether a deadline is for the same work as an earlier one, with another date. */
  private static boolean redates(StepDeadline is, StepDeadline was) {
    return is.requirement().equals(was.requirement())
        && is.agency().equals(was.agency())
        && is.dueBefore().isPresent()
        && !is.dueBefore().equals(was.dueBefore());
  }

  /** Each round of a recurring duty, and each action, has a date of its own. */
  private static boolean isOneOff(ReviewStatus review, StepDeadline due) {
    return review.type().step(due.step()).stream()
        .allMatch(step -> step.recurrence().isEmpty() && !step.items().reportsOnActions());
  }

  /**
   * An agency's own deadline goes when it answers, and the step's then stands for it. A date that
   * is brought forward, as by a late notification, is still one deadline.
   */
  private static boolean isCleared(StepDeadline was, List<StepDeadline> now) {
    List<StepDeadline> same =
        now.stream().filter(is -> is.review().equals(was.review()) && is.covers(was)).toList();
    return was.wasLate()
        ? same.stream().noneMatch(StepDeadline::wasLate)
        : was.state() == StepDeadline.State.OVERDUE
            && was.agency().isEmpty()
            && same.isEmpty()
            && now.stream()
                .noneMatch(is -> redates(is, was) && StepDeadline.SOONEST.compare(is, was) < 0);
  }
}
