package org.candour.application.command;

import java.util.Optional;
import org.candour.domain.storage.Stored;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.EventTime;

/** A command on the arrangements for a meeting. */
public sealed interface ScheduleCommand extends MeetingCommand {
  /** Reschedules the meeting. */
  @Stored("MoveMeeting")
  @CommandLabel("Move a meeting")
  record MoveMeeting(EventTime startsAt) implements ScheduleCommand {}

  /** Cancels the meeting. */
  @Stored("CallOffMeeting")
  @CommandLabel("Call off a meeting")
  record CallOffMeeting(String reason) implements ScheduleCommand {}

  /** Sets the URL for joining the meeting online. An empty link removes it. */
  @Stored("LinkMeeting")
  @CommandLabel("Say how to join a meeting online")
  record LinkMeeting(String link) implements ScheduleCommand {}

  /**
   * Records whether an invitee will attend.
   *
   * @param deputy the person attending instead
   */
  @Stored("AnswerInvitation")
  @CommandLabel("Say who comes to a meeting")
  record AnswerInvitation(PersonId person, boolean comes, Optional<PersonId> deputy)
      implements ScheduleCommand {}
}
