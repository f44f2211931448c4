package org.candour.casework.notes;

import java.time.Instant;
import java.time.LocalDate;
import java.util.Optional;
import org.candour.casework.store.notes.OwnNoteRow;

/**
 * A user's private note on a case.
 *
 * @param id the id used to update it
 * @param by the due date, if the note is a task
 * @param done whether the task is done
 */
public record OwnNote(String id, String text, Instant at, Optional<LocalDate> by, boolean done) {
  /** The key prefix that distinguishes notes on the case from notes on papers. */
  private static final String ON_THE_CASE = "note/";

  private static final int LISTED = 90;

  /** Returns whether the key identifies a note on a case. */
  public static boolean isOne(String about) {
    return about.startsWith(ON_THE_CASE);
  }

  static OwnNote of(OwnNoteRow row) {
    return new OwnNote(
        row.about().substring(ON_THE_CASE.length()),
        row.content().utf8(),
        row.at(),
        row.by(),
        row.done());
  }

  /** Returns the key that identifies the note in storage and in the outbox. */
  public String about() {
    return ON_THE_CASE + id;
  }

  /** Returns the start of the text, for lists. */
  public String name() {
    return text.codePointCount(0, text.length()) <= LISTED
        ? text
        : text.substring(0, text.offsetByCodePoints(0, LISTED)) + "…";
  }

  /** Returns whether this is an unfinished task. */
  public boolean isOpen() {
    return by.isPresent() && !done;
  }
}
