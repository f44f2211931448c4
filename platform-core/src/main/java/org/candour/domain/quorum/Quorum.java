package org.candour.domain.quorum;

import java.util.List;
import java.util.Optional;
import org.candour.domain.body.Attendee;

/**
 * A rule on how many people, and which, must be present.
 *
 * <p>Members and deputies count; guests, presenters and those merely in attendance do not. A member
 * and their deputy count once, as does a person in two seats. A person cannot represent an agency
 * other than their own.
 */
public sealed interface Quorum
    permits EachOf,
        AtLeast,
        DifferentAgencies,
        CappedQuorum,
        ShareOfFilled,
        CombinedQuorum,
        QuorumNotSet {
  /** Evaluates the quorum for these attendees and this seat occupancy. */
  QuorumVerdict evaluate(List<Attendee> present, SeatOccupancy occupancy);

  /** Evaluates the quorum when seat occupancy is unknown. */
  default QuorumVerdict evaluate(List<Attendee> present) {
    return evaluate(present, SeatOccupancy.notKnown());
  }

  /** Describes the requirement. */
  String displayText();

  /** Returns whether remote attendees count; empty if no quorum is set. */
  Optional<RemoteAttendanceRule> remoteRule();

  /** Returns the component quorums of a combined quorum. */
  default List<Quorum> parts() {
    return List.of();
  }
}
