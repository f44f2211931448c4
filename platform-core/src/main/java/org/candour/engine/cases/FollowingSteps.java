package org.candour.engine.cases;

import java.time.LocalDate;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.candour.domain.pathway.DeadlineAnchor;
import org.candour.domain.pathway.Step;
import org.candour.domain.rule.Rule;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepDeadline;

/** The steps that must follow a given step of a review. */
public record FollowingSteps(ReviewStatus review, String step) {

  /** A following step's deadline that does not move with the given step. */
  public record FixedDeadline(String stepName, Rule rule, LocalDate day) {}

  /**
   * Returns the following steps' deadlines that fall on or before this day, and so would have no
   * time left if the step were taken then. Deadlines counted from the step itself move with it and
   * are left out.
   */
  public List<FixedDeadline> deadlinesLeftNoTime(LocalDate day) {
    Set<String> after = review.type().from(step);
    return review.steps().stream()
        .filter(later -> !later.step().id().equals(step) && !later.isDone())
        .filter(later -> after.contains(later.step().id()))
        .flatMap(
            later ->
                later.due().stream()
                    .filter(StepDeadline::isOpen)
                    .flatMap(
                        due ->
                            fixedDay(later.step(), due, after).stream()
                                .filter(last -> due.clocks().isEmpty() || !missesOwn(last, day))
                                .map(last -> new FixedDeadline(due.stepName(), due.rule(), last))))
        .filter(due -> !day.isBefore(due.day()))
        .toList();
  }

  /** A day after the step's own deadline is reported as that, not again for a shared clock. */
  private boolean missesOwn(LocalDate deadline, LocalDate day) {
    return day.isAfter(deadline)
        && review.steps().stream()
            .filter(own -> own.step().id().equals(step))
            .flatMap(own -> own.due().stream())
            .anyMatch(due -> due.day().equals(Optional.of(deadline)));
  }

  private static Optional<LocalDate> fixedDay(Step later, StepDeadline due, Set<String> steps) {
    if (!due.clocks().isEmpty()) {
      return earliestFixedClock(due, steps);
    }
    boolean moves =
        later.limits().stream()
            .filter(limit -> limit.rule().equals(due.rule()))
            .flatMap(limit -> limit.shape().anchors().stream())
            .anyMatch(anchor -> movesAlong(anchor, steps));
    return moves ? Optional.empty() : due.day();
  }

  /** A clock that does not move still applies when a moving one gives the current date. */
  private static Optional<LocalDate> earliestFixedClock(StepDeadline due, Set<String> steps) {
    return due.clocks().stream()
        .filter(clock -> !movesAlong(clock.anchor(), steps))
        .map(clock -> clock.closes().day())
        .min(Comparator.naturalOrder())
        .flatMap(
            fixed -> {
              boolean governs =
                  due.clocks().stream().noneMatch(clock -> clock.closes().day().isBefore(fixed));
              // The current date already allows for extensions and barred days.
              return due.day().map(current -> governs || current.isAfter(fixed) ? current : fixed);
            });
  }

  private static boolean movesAlong(DeadlineAnchor anchor, Set<String> steps) {
    return anchor
        .parts()
        .anyMatch(
            part ->
                (part instanceof DeadlineAnchor.NextMeeting next && !next.anyOfIts())
                    || (part instanceof DeadlineAnchor.StepMet met && steps.contains(met.step()))
                    || (part instanceof DeadlineAnchor.StepPlanned plan
                        && steps.contains(plan.step())));
  }
}
