package org.candour.application.common.command;

import org.candour.domain.body.MeetingMode;
import org.candour.domain.storage.Stored;
import org.candour.domain.time.EventTime;

/** A command that creates a meeting. */
public sealed interface NewMeetingCommand extends Command {
  /** Calls a meeting of a body. */
  @Stored("CallMeeting")
  @CommandLabel("Book a meeting")
  record CallMeeting(String body, EventTime startsAt, MeetingMode mode)
      implements NewMeetingCommand {}
}
