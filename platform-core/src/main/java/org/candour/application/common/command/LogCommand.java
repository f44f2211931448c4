package org.candour.application.common.command;

import java.time.LocalDate;
import java.util.Optional;
import org.candour.domain.storage.Stored;
import org.candour.domain.tenancy.PersonId;

/** A command on a case's log of calls, emails and notes. */
public sealed interface LogCommand extends Command {
  /** What an entry records. */
  enum Kind {
    CALL,
    EMAIL,
    NOTE
  }

  /** Who can read an entry. This never changes. */
  enum Readers {
    BUSINESS_UNIT,
    WHOLE_CASE,
    /** The entry is a private note, outside the record. */
    ONLY_ME
  }

  /**
   * A to-do to add with an entry.
   *
   * @param owner empty for the writer
   */
  @Stored
  record NewToDo(String what, Optional<PersonId> owner, LocalDate dueOn) {}

  /**
   * Adds an entry.
   *
   * @param with who a call or typed email was with
   * @param day the day of a call or typed email; empty for today
   * @param readers empty for the business unit or, if the writer is outside it, only the writer
   * @param upload the token of a saved email, which supplies who and when
   */
  @Stored("AddLogEntry")
  @CommandLabel("Add a call, email or note")
  record AddLogEntry(
      Kind kind,
      String with,
      Optional<LocalDate> day,
      String text,
      Optional<Readers> readers,
      Optional<String> upload,
      Optional<NewToDo> toDo,
      boolean pin)
      implements LogCommand {}

  /** Pins an entry as "Where we are", in place of any other, or unpins it. */
  @Stored("PinLogEntry")
  @CommandLabel("Pin or unpin an entry in the log")
  record PinLogEntry(long entry, boolean pinned) implements LogCommand {}

  /** Gives an open to-do another owner, another date or both. What is empty stays as it is. */
  @Stored("ChangeToDo")
  @CommandLabel("Change a to-do")
  record ChangeToDo(long toDo, Optional<PersonId> owner, Optional<LocalDate> dueOn)
      implements LogCommand {}

  @Stored("CloseToDo")
  @CommandLabel("Mark a to-do as done")
  record CloseToDo(long toDo) implements LogCommand {}
}
