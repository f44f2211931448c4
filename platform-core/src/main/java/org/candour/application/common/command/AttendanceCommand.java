package org.candour.application.common.command;

import java.util.Optional;
import org.candour.domain.body.AttendanceClass;
import org.candour.domain.body.MeetingMode;
import org.candour.domain.storage.Stored;
import org.candour.domain.tenancy.PersonId;

/** A command that records who attends or chairs a meeting. */
public sealed interface AttendanceCommand extends MeetingCommand {
  @Stored("Arrive")
  @CommandLabel("Record attendance at a meeting")
  record Arrive(PersonId person, AttendanceClass as, MeetingMode mode, Optional<String> seat)
      implements AttendanceCommand {}

  @Stored("Depart")
  @CommandLabel("Record that an attendee left a meeting")
  record Depart(PersonId person) implements AttendanceCommand {}

  /**
   * Changes how a current attendee attends. The departure and new arrival are recorded atomically.
   */
  @Stored("AttendOtherwise")
  @CommandLabel("Change how a person attended a meeting")
  record ChangeAttendance(Arrive as) implements AttendanceCommand {}

  /** Records that an attendee takes the chair. */
  @Stored("TakeChair")
  @CommandLabel("Record who chaired a meeting")
  record TakeChair(PersonId person) implements AttendanceCommand {}

  /**
   * Withdraws an incorrect arrival, departure or turn in the chair, identified by its sequence
   * number in the body's journal.
   */
  @Stored("CorrectAttendance")
  @CommandLabel("Correct attendance at a meeting")
  record CorrectAttendance(@Stored("place") long sequence) implements AttendanceCommand {
    @Override
    public boolean requiresVersionCheck() {
      return true;
    }
  }
}
