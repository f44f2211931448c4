package org.candour.quorum;

import java.util.List;
import java.util.Optional;
import org.candour.body.Attendee;

/**
 * Counts attendees for a quorum, excluding non-counting seats and, if the rule says so, remote
 * attendees.
 */
final class Counted {
  private Counted() {}

  static Headcount among(List<Attendee> present, Remote remote) {
    return Headcount.of(present, one -> seat(one).or(() -> remote.refusal(one)));
  }

  private static Optional<String> seat(Attendee one) {
    return one.terms().counts()
        ? Optional.empty()
        : Optional.of("sits in a seat that does not count towards quorum");
  }
}
