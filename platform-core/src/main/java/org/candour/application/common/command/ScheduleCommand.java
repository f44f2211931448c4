package org.candour.application.common.command;

import java.util.Optional;
import org.candour.domain.body.MeetingMode;
import org.candour.domain.storage.Stored;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.EventTime;

/** A command on the arrangements for a meeting. */
public sealed interface ScheduleCommand extends MeetingCommand {
  /** Reschedules the meeting. */
  @Stored("MoveMeeting")
  @CommandLabel("Reschedule a meeting")
  record RescheduleMeeting(EventTime startsAt) implements ScheduleCommand {}

  /** Replaces every answer that a meeting was booked with. Only what differs is recorded. */
  @Stored("ChangeMeeting")
  @CommandLabel("Change a meeting")
  record ChangeMeeting(
      EventTime startsAt, MeetingMode mode, String link, String place, Optional<Integer> minutes)
      implements ScheduleCommand {}

  /** Cancels the meeting. */
  @Stored("CallOffMeeting")
  @CommandLabel("Cancel a meeting")
  record CancelMeeting(String reason) implements ScheduleCommand {}

  /** Sets the URL for joining the meeting online. An empty link removes it. */
  @Stored("LinkMeeting")
  @CommandLabel("Add a joining link to a meeting")
  record SetMeetingLink(String link) implements ScheduleCommand {}

  /** Replaces the joining link, the venue and the length of the meeting. */
  @Stored("SetMeetingDetails")
  @CommandLabel("Change the venue, length or joining link of a meeting")
  record SetMeetingDetails(String link, String place, Optional<Integer> minutes)
      implements ScheduleCommand {}

  /**
   * Records whether an invitee will attend.
   *
   * @param deputy the person attending instead
   */
  @Stored("AnswerInvitation")
  @CommandLabel("Reply to a meeting invitation")
  record AnswerInvitation(PersonId person, boolean comes, Optional<PersonId> deputy)
      implements ScheduleCommand {}
}
