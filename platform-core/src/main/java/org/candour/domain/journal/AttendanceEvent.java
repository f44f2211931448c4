package org.candour.domain.journal;

import java.util.Optional;
import org.candour.domain.body.AttendanceClass;
import org.candour.domain.body.MeetingMode;
import org.candour.domain.storage.Stored;
import org.candour.domain.tenancy.PersonId;

/** An event in a body's journal about who attends or chairs a meeting. */
public sealed interface AttendanceEvent extends JournalEvent {
  String meeting();

  PersonId person();

  /** A person joined the meeting. */
  @Stored("arrived")
  record Arrived(
      String meeting,
      PersonId person,
      Optional<String> agency,
      Optional<String> seat,
      AttendanceClass as,
      MeetingMode mode)
      implements AttendanceEvent {}

  /** A person left the meeting. */
  @Stored("departed")
  record Departed(String meeting, PersonId person) implements AttendanceEvent {}

  /** An attendee took the chair. */
  @Stored("chair-taken")
  record ChairTaken(String meeting, PersonId person) implements AttendanceEvent {}
}
