package org.candour.engine.closure;

import java.time.LocalDate;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.engine.progress.Assessment;
import org.candour.engine.progress.Due;

/**
 * The effect of a different calendar on one case's deadlines.
 *
 * @param all every deadline that changes, most important first, plus those that are unchanged only
 *     because closed days count towards them
 * @param outOfOrder steps that would fall due after a step that has to wait for them
 */
public record MovedDates(List<MovedDate> all, List<OutOfOrder> outOfOrder) {
  public MovedDates {
    all = List.copyOf(all);
    outOfOrder = List.copyOf(outOfOrder);
  }

  /** Identifies an obligation independently of its date. */
  private record Which(String review, String step, String rule, String owes, long anchor) {
    static Which of(Due due) {
      return new Which(
          due.review(), due.step(), due.rule().id().value(), due.owes(), due.anchorPlace());
    }
  }

  /** Compares the deadlines of two assessments made with different calendars. */
  public static MovedDates between(Assessment before, Assessment after) {
    return new MovedDates(moved(before, after), OutOfOrder.since(before, after));
  }

  private static List<MovedDate> moved(Assessment before, Assessment after) {
    Map<Which, Deque<Due>> then = new HashMap<>();
    dated(after)
        .forEach(due -> then.computeIfAbsent(Which.of(due), w -> new ArrayDeque<>()).add(due));
    List<MovedDate> moved = new ArrayList<>();
    for (Due due : dated(before)) {
      Optional<Due> same = Optional.ofNullable(then.get(Which.of(due))).map(Deque::poll);
      if (!same.flatMap(Due::dueBefore).equals(due.dueBefore())
          || same.filter(its -> stays(due, its)).isPresent()) {
        moved.add(new MovedDate(Optional.of(due), same));
      }
    }
    then.values()
        .forEach(
            rest ->
                rest.forEach(due -> moved.add(new MovedDate(Optional.empty(), Optional.of(due)))));
    moved.sort(MovedDate.FIRST);
    return moved;
  }

  /** Returns whether the closure would move the deadline if its limit counted office days. */
  private static boolean stays(Due before, Due after) {
    return !byTheOffice(before).equals(byTheOffice(after));
  }

  private static Optional<LocalDate> byTheOffice(Due due) {
    return due.reckoning()
        .filter(its -> !its.limit().byTheOffice().equals(its.limit()))
        .map(its -> its.limit().byTheOffice().from(its.anchor(), its.calendar()).day());
  }

  private static List<Due> dated(Assessment assessment) {
    return assessment.open().stream().filter(due -> due.dueBefore().isPresent()).toList();
  }
}
