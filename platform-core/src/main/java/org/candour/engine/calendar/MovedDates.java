package org.candour.engine.calendar;

import java.time.LocalDate;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.StepDeadline;

/**
 * The effect of a different calendar on one case's deadlines.
 *
 * @param all every deadline that changes, most important first, plus those that are unchanged only
 *     because closed days count towards them
 * @param outOfOrder steps that would fall due after a step that has to wait for them
 */
public record MovedDates(List<MovedDate> all, List<DeadlineOrderConflict> outOfOrder) {
  public MovedDates {
    all = List.copyOf(all);
    outOfOrder = List.copyOf(outOfOrder);
  }

  /** Identifies an obligation independently of its date. */
  private record ObligationKey(
      String review, String step, String rule, String responsibleParty, long anchor) {
    static ObligationKey of(StepDeadline due) {
      return new ObligationKey(
          due.review(),
          due.step(),
          due.rule().id().value(),
          due.responsibleParty(),
          due.anchorSequence());
    }
  }

  /** Compares the deadlines of two assessments made with different calendars. */
  public static MovedDates between(Assessment before, Assessment after) {
    return new MovedDates(
        moved(before, after), DeadlineOrderConflict.introducedBetween(before, after));
  }

  private static List<MovedDate> moved(Assessment before, Assessment after) {
    Map<ObligationKey, Deque<StepDeadline>> unmatched = new HashMap<>();
    dated(after)
        .forEach(
            due ->
                unmatched
                    .computeIfAbsent(ObligationKey.of(due), key -> new ArrayDeque<>())
                    .add(due));
    List<MovedDate> moved = new ArrayList<>();
    for (StepDeadline due : dated(before)) {
      Optional<StepDeadline> counterpart =
          Optional.ofNullable(unmatched.get(ObligationKey.of(due))).map(Deque::poll);
      if (!counterpart.flatMap(StepDeadline::dueBefore).equals(due.dueBefore())
          || counterpart
              .filter(stepDeadline -> wouldMoveInOfficeDays(due, stepDeadline))
              .isPresent()) {
        moved.add(new MovedDate(Optional.of(due), counterpart));
      }
    }
    unmatched
        .values()
        .forEach(
            rest ->
                rest.forEach(due -> moved.add(new MovedDate(Optional.empty(), Optional.of(due)))));
    moved.sort(MovedDate.FIRST);
    return moved;
  }

  /** Returns whether the closure would move the deadline if its limit counted office days. */
  private static boolean wouldMoveInOfficeDays(StepDeadline before, StepDeadline after) {
    return !dueInOfficeDays(before).equals(dueInOfficeDays(after));
  }

  private static Optional<LocalDate> dueInOfficeDays(StepDeadline due) {
    return due.calculation()
        .filter(calculation -> !calculation.limit().skippingClosures().equals(calculation.limit()))
        .map(
            calculation ->
                calculation
                    .limit()
                    .skippingClosures()
                    .from(calculation.anchor(), calculation.calendar())
                    .day());
  }

  private static List<StepDeadline> dated(Assessment assessment) {
    return assessment.open().stream().filter(due -> due.dueBefore().isPresent()).toList();
  }
}
