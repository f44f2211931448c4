package org.candour.engine.dryrun;

import java.time.LocalDate;
import java.util.Optional;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;

/**
 * One change to a case under another framework version.
 *
 * @param review the name of the review type; empty for the case itself
 * @param step the step's name, using the new name if it has changed
 * @param rule the rule behind the date, or else the step's rule
 * @param owes the responsible party's name, from the trial version if both versions require the
 *     step
 * @param by how far the due date moves, in the unit of its limit, or else the new quorum or the
 *     positions that are removed; otherwise empty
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

  /** Creates a difference in a step that moves no date. */
  static CaseDifference undated(Kind kind, ReviewType review, Step step, String detail) {
    return new CaseDifference(
        kind,
        review.isOfCase() ? "" : review.name(),
        step.name(),
        step.rule().id().value(),
        step.owner().name(),
        detail,
        false,
        Optional.empty(),
        Optional.empty());
  }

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
    DONE_AND_GONE,
    /** A step that is still to be done has other questions or outcomes. */
    FORM,
    /** It waits for other steps, is needed in other cases, or is done in another way. */
    PROCEDURE,
    /** Its time limit, which has yet to start, is different. */
    TIME_LIMIT,
    /** The panel that takes it has other members, another chair or another way of voting. */
    PANEL,
    /** That panel has another quorum. */
    QUORUM,
    /** Unless the case is moved, that panel can no longer reach the quorum that the case needs. */
    NO_QUORUM
  }
}
