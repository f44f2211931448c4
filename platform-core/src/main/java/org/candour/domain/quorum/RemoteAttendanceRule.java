package org.candour.domain.quorum;

import java.util.Optional;
import org.candour.domain.body.Attendee;
import org.candour.domain.body.MeetingMode;

/**
 * Whether remote attendees count towards a quorum.
 *
 * <p>They count for groups that meet online and when the quorum does not say ({@link #NOT_SAID}).
 * They do not count for a body that must vote in the room unless its framework says so; if its
 * source document is silent, that interpretation is marked for the partnership to confirm.
 */
public enum RemoteAttendanceRule {
  COUNTS("Members who join online count."),
  NOT_SAID(""),
  DOES_NOT_COUNT("Members who join online do not count.");

  private final String displayText;

  RemoteAttendanceRule(String text) {
    this.displayText = text;
  }

  /** Returns the rule as a sentence, or an empty string if it is not stated. */
  public String displayText() {
    return displayText;
  }

  Optional<String> refusal(Attendee attendee) {
    return this == DOES_NOT_COUNT && attendee.mode() == MeetingMode.REMOTE
        ? Optional.of("is attending online, which does not count towards this quorum")
        : Optional.empty();
  }
}
