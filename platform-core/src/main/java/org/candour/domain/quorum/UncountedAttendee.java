package org.candour.domain.quorum;

import org.candour.domain.body.Attendee;

/** An attendee who does not count, with the reason phrased to follow their name. */
public record UncountedAttendee(Attendee attendee, String why) {
  /** Returns the full sentence. */
  public String message() {
    return attendee.shownAs() + " " + why + ".";
  }
}
