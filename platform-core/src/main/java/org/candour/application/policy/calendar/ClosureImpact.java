package org.candour.application.policy.calendar;

import java.time.LocalDate;
import java.util.List;
import org.candour.engine.calendar.DeadlineOrderConflict;
import org.candour.engine.calendar.MovedDate;

/**
 * The forecast effect of closing or reopening days. It is never stored.
 *
 * @param opens whether the days would be reopened
 * @param second whether a second person must approve
 * @param cases the number of open cases examined
 * @param moved the deadlines that would move, those needing attention first
 * @param stay the deadlines that would not move, because their limit is set outside the partnership
 * @param outOfOrder the steps that would become due after a step that depends on them
 */
public record ClosureImpact(
    LocalDate from,
    LocalDate until,
    String name,
    boolean opens,
    boolean second,
    int cases,
    List<Moved> moved,
    List<Moved> stay,
    List<Misplaced> outOfOrder) {
  public ClosureImpact {
    outOfOrder = List.copyOf(outOfOrder);
    stay = List.copyOf(stay);
    moved = List.copyOf(moved);
  }

  /** A deadline in the case with the given reference. */
  public record Moved(String reference, MovedDate date) {}

  /** Two out-of-order steps in the case with the given reference. */
  public record Misplaced(String reference, DeadlineOrderConflict steps) {}

  /** Returns the number of cases in which a deadline moves. */
  public long affectedCases() {
    return moved.stream().map(Moved::reference).distinct().count();
  }
}
