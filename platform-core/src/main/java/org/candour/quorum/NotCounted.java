package org.candour.quorum;

import org.candour.body.Attendee;

/** An attendee who does not count, with the reason phrased to follow their name. */
public record NotCounted(Attendee attendee, String why) {
  /** Returns the full sentence. */
  public String says() {
    return attendee.shownAs() + " " + why + ".";
  }
}
