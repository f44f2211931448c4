package org.candour.application.common.command;

import java.time.LocalDate;
import org.candour.domain.learning.AttendeeRole;
import org.candour.domain.storage.Stored;

/** A command on a bulletin or learning event. It needs no access to the case behind it. */
public sealed interface SharingCommand extends Command {
  /** Returns the id of the bulletin or learning event. */
  String item();

  @Stored("NameAttendee")
  @CommandLabel("Name who will attend a learning event")
  record NameAttendee(String item, String agency, String name, AttendeeRole role)
      implements SharingCommand {}

  /** Confirms which staff an agency briefed, and when. */
  @Stored("ConfirmLearningShared")
  @CommandLabel("Confirm that learning was shared")
  record ConfirmLearningShared(String item, String agency, LocalDate on, String briefed)
      implements SharingCommand {}

  /** Emails the agencies that have not answered, at most once a day. */
  @Stored("RemindAgenciesToShare")
  @CommandLabel("Remind agencies about a bulletin or learning event")
  record RemindAgenciesToShare(String item) implements SharingCommand {}
}
