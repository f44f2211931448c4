package org.candour.domain.pathway;

import org.candour.domain.pathway.DeadlineAnchor.NextMeeting;

/** Creates {@link NextMeeting} values for tests, with defaults for the other components. */
public final class NextMeetingFixture {
  private NextMeetingFixture() {}

  /** Creates an anchor on a meeting with this case on its agenda. */
  public static NextMeeting of(String body, DeadlineAnchor after, String name) {
    return new NextMeeting(body, after, name, false);
  }
}
