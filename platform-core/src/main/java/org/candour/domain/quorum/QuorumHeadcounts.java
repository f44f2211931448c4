package org.candour.domain.quorum;

import java.util.List;
import java.util.Optional;
import org.candour.domain.body.Attendee;

/**
 * Counts attendees for a quorum, excluding non-counting seats and, if the rule says so, remote
 * attendees.
 */
final class QuorumHeadcounts {
  private QuorumHeadcounts() {}

  static Headcount among(List<Attendee> present, RemoteAttendanceRule remote) {
    return Headcount.of(
        present, attendee -> seatExclusion(attendee).or(() -> remote.refusal(attendee)));
  }

  private static Optional<String> seatExclusion(Attendee attendee) {
    return attendee.terms().counts()
        ? Optional.empty()
        : Optional.of("does not count towards the quorum");
  }
}
