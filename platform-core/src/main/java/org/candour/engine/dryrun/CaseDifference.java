package org.candour.engine.dryrun;

import java.time.LocalDate;
import java.util.Optional;

/**
 * One change to a case under another framework version.
 *
 * @param review the name of the review type; empty for the case itself
 * @param step the step's name, using the new name if it has changed
 * @param rule the rule behind the date, or else the step's rule
 * @param owes the responsible party's name, from the trial version if both versions require the
 *     step
 * @param by how far the due date moves, in the unit of its limit; empty if it does not
 * @param overdue whether its new limit has already run out, so that it is due at once
 * @param from the current due date; empty if there is none
 * @param to the due date under the other version
 */
public record CaseDifference(
    Kind kind,
    String review,
    String step,
    String rule,
    String owes,
    String by,
    boolean overdue,
    Optional<LocalDate> from,
    Optional<LocalDate> to) {

  /** Returns a copy for a deadline that is removed. */
  CaseDifference asRemoved() {
    return new CaseDifference(kind, review, step, rule, owes, by, false, from, Optional.empty());
  }

  /** Returns a copy for a deadline that is added. */
  CaseDifference asAdded(boolean late) {
    return new CaseDifference(kind, review, step, rule, owes, by, late, Optional.empty(), to);
  }

  /** The kind of change. */
  public enum Kind {
    /** The due date is earlier. */
    SOONER,
    /** The due date is later. */
    LATER,
    /** The step gains a due date. */
    DATED,
    /** The step loses its due date. */
    UNDATED,
    /** A different party owes it. */
    OWED_BY_OTHERS,
    /** A step becomes required. */
    COMES,
    /** An outstanding step is no longer required. */
    GOES,
    /** A completed step has to be repeated. */
    AGAIN,
    /** A completed step is not required by that version. It stays in the audit trail. */
    DONE_AND_GONE
  }
}
