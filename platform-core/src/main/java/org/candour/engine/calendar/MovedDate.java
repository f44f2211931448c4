package org.candour.engine.calendar;

import java.time.Instant;
import java.util.Comparator;
import java.util.Optional;
import org.candour.engine.assessment.StepDeadline;

/**
 * A case deadline that a different calendar would move.
 *
 * @param before the current deadline; empty if there is none
 * @param after the deadline under the other calendar; empty if there would be none
 */
public record MovedDate(Optional<StepDeadline> before, Optional<StepDeadline> after) {
  /** The effect on the deadline's owner, most important first. */
  public enum Change {
    NO_LONGER_OVERDUE,
    BECOMES_OVERDUE,
    MOVES
  }

  /** Orders by importance, then by due date. */
  public static final Comparator<MovedDate> FIRST =
      Comparator.comparing(MovedDate::change)
          .thenComparing(moved -> moved.due().dueBefore().orElse(Instant.MAX));

  /** Returns the current deadline, or the new one if there is none. */
  public StepDeadline due() {
    return before.or(() -> after).orElseThrow();
  }

  /** Returns whether the due date is unchanged, because closed days count towards its limit. */
  public boolean isUnchanged() {
    return before.flatMap(StepDeadline::dueBefore).equals(after.flatMap(StepDeadline::dueBefore));
  }

  public Change change() {
    boolean wasOverdue = before.filter(MovedDate::overdue).isPresent();
    boolean isOverdue = after.filter(MovedDate::overdue).isPresent();
    if (wasOverdue == isOverdue) {
      return Change.MOVES;
    }
    if (wasOverdue) {
      return Change.NO_LONGER_OVERDUE;
    }
    return Change.BECOMES_OVERDUE;
  }

  /** A target date is never overdue. */
  private static boolean overdue(StepDeadline due) {
    return due.state() == StepDeadline.State.OVERDUE && !due.target();
  }
}
