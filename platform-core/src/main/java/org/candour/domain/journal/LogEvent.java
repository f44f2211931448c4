package org.candour.domain.journal;

import java.time.LocalDate;
import java.util.Map;
import java.util.Optional;
import org.candour.domain.criteria.Value;
import org.candour.domain.storage.Stored;
import org.candour.domain.tenancy.PersonId;

/** An event in a case's log of calls, emails and notes. A shared entry is a {@link NoteEvent}. */
public sealed interface LogEvent extends JournalEvent {
  /** The answer key for what was typed. A shared note uses the same keys as the unit's entry. */
  String TEXT = NoteEvent.CaseNoteAdded.TEXT;

  /** The answer key that makes an entry a call, and says who it was with. */
  String CALL_WITH = "log-call-with";

  /** The answer key that makes an entry a typed email, and says who it was with. */
  String EMAIL_WITH = "log-email-with";

  /** The answer key for the day of a call or a typed email. */
  String DAY = "log-day";

  /** The answer key that makes an entry a saved email, and gives its sender. */
  String FROM = "log-from";

  String TO = "log-to";
  String CC = "log-cc";
  String SENT = "log-sent";
  String SUBJECT = "log-subject";
  String BODY = "log-body";

  /** A call, email or note was added for the business unit alone. */
  @Stored("log-entry-added")
  record LogEntryAdded(Map<String, Value> answers) implements LogEvent {
    public LogEntryAdded {
      answers = Map.copyOf(answers);
    }
  }

  /**
   * A file was kept with an entry. It is an event of its own, so that it can be erased by itself.
   *
   * @param original whether it is the saved email, rather than one of its attachments
   */
  @Stored("log-file-attached")
  record LogFileAttached(
      long entry, boolean original, AttachedFile file, Map<String, Value> answers)
      implements LogEvent {
    public LogFileAttached {
      answers = Map.copyOf(answers);
    }

    @Override
    public Optional<AttachedFile> attachedFile() {
      return Optional.of(file);
    }
  }

  /** An entry was pinned as "Where we are", or unpinned. */
  @Stored("log-entry-pinned")
  record LogEntryPinned(long entry, boolean pinned) implements LogEvent {}

  /**
   * A member of the business unit was given a to-do, which belongs to an entry.
   *
   * @param changes the entry that first set the to-do, if this one only gives it another owner or
   *     date. Its text stays in that entry
   */
  @Stored("to-do-set")
  record ToDoSet(
      long entry,
      PersonId owner,
      LocalDate dueOn,
      Optional<Long> changes,
      Map<String, Value> answers)
      implements LogEvent {
    /** The answer key for what is to be done. */
    public static final String WHAT = "to-do-what";

    public ToDoSet {
      answers = Map.copyOf(answers);
    }
  }

  /** The to-do that was set in this entry was done. */
  @Stored("to-do-closed")
  record ToDoClosed(long toDo) implements LogEvent {}

  /**
   * The business unit chased a task. A task that has no case is chased in the partnership's
   * journal.
   *
   * @param task the task's code
   * @param called whether it was a call, rather than a reminder by email
   * @param day the day of the call; empty if it was on the day that this was recorded
   * @param promised the day by which its owner said that it would be done. It moves no deadline
   * @param entry the entry of the log that holds what was said
   */
  @Stored("task-chased")
  record TaskChased(
      String task,
      boolean called,
      Optional<LocalDate> day,
      Optional<LocalDate> promised,
      Optional<Long> entry)
      implements LogEvent {
    /** The field that a refusal about the promised date names. */
    public static final String PROMISED = "promised";
  }
}
