package org.candour.domain.pathway;

/**
 * The work for a meeting that completes a duty, so that it need not be ticked off as well.
 *
 * @param decision the id of the decision that the meeting is to make, or of the body for {@link
 *     Kind#HELD}
 */
public record MeetingTask(Kind kind, String decision) {
  /** The kinds of work. */
  public enum Kind {
    /** Putting the decision on the agenda of a meeting. */
    BOOKING,
    /** Sending that meeting's pack to its members. */
    PAPERS,
    /** Confirming that meeting's minutes. */
    MINUTES,
    /** Holding any meeting of a body with the case on its agenda. */
    HELD
  }
}
