package org.candour.engine.assessment;

import java.util.Comparator;
import java.util.List;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.StatutoryNotices;
import org.candour.domain.time.DeadlineCalculation;

/**
 * Settles a conflict between a step's earliest date and its deadline.
 *
 * <p>The start of a window is only a timetable, so it gives way to an earlier deadline. A waiting
 * period protects someone, so it holds, and the deadline says that it cannot be met. A statutory
 * notice has no earliest date of either kind.
 */
public final class EarliestDates {
  private EarliestDates() {}

  /** Returns the steps without the earliest dates that do not bind them. */
  public static List<StepStatus> apply(ReviewType type, List<StepStatus> steps) {
    return steps.stream().map(step -> hasEarliestDate(step) ? settled(type, step) : step).toList();
  }

  private static boolean hasEarliestDate(StepStatus step) {
    return !step.due().isEmpty() && step.due().stream().anyMatch(due -> due.opens().isPresent());
  }

  private static StepStatus settled(ReviewType type, StepStatus step) {
    List<StepDeadline> binding = step.due().stream().map(due -> waived(type, step, due)).toList();
    return step.withDeadlines(binding.stream().map(due -> explained(due, binding)).toList());
  }

  private static StepDeadline waived(ReviewType type, StepStatus step, StepDeadline due) {
    if (due.opens().isEmpty()) {
      return due;
    }
    if (StatutoryNotices.of(type).includes(due.step())) {
      return due.withOpeningWaived("You can do it sooner, because it is a statutory notice.");
    }
    boolean isWindow = due.calculation().isPresent();
    return isWindow && step.due().stream().anyMatch(other -> endsBeforeOpening(other, due))
        ? due.withOpeningWaived("You can do it sooner, because it has an earlier deadline.")
        : due;
  }

  private static StepDeadline explained(StepDeadline due, List<StepDeadline> all) {
    return all.stream()
        .filter(wait -> due.isOpen() && endsBeforeOpening(due, wait))
        .flatMap(wait -> wait.opens().stream())
        .max(Comparator.comparing(DeadlineCalculation::reached))
        .map(
            opens ->
                due.withRemark(
                    "This deadline cannot be met, because the task must wait until "
                        + opens.date()
                        + "."))
        .orElse(due);
  }

  private static boolean endsBeforeOpening(StepDeadline deadline, StepDeadline wait) {
    return !deadline.target()
        && deadline.responsibleParty().equals(wait.responsibleParty())
        && wait.opens()
            .flatMap(opens -> deadline.dueBefore().filter(end -> !end.isAfter(opens.reached())))
            .isPresent();
  }
}
