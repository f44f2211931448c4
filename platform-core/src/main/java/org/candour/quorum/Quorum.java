package org.candour.quorum;

import java.util.List;
import java.util.Optional;
import org.candour.body.Attendee;

/**
 * A rule on how many people, and which, must be present.
 *
 * <p>Members and deputies count; guests, presenters and those merely in attendance do not. A member
 * and their deputy count once, as does a person in two seats. A person cannot represent an agency
 * other than their own.
 */
public sealed interface Quorum
    permits EachOf, AtLeast, DifferentAgencies, Capped, ShareOfFilled, Together, QuorumNotSet {
  /** Evaluates the quorum for these attendees and this seat occupancy. */
  QuorumVerdict judge(List<Attendee> present, Filled filled);

  /** Evaluates the quorum when seat occupancy is unknown. */
  default QuorumVerdict judge(List<Attendee> present) {
    return judge(present, Filled.notKnown());
  }

  /** Describes the requirement. */
  String words();

  /** Returns whether remote attendees count; empty if no quorum is set. */
  Optional<Remote> online();

  /** Returns the component quorums of a combined quorum. */
  default List<Quorum> parts() {
    return List.of();
  }
}
