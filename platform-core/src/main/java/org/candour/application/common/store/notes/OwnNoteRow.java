package org.candour.application.common.store.notes;

import java.time.Instant;
import java.time.LocalDate;
import java.util.Optional;
import org.candour.domain.tenancy.PersonId;
import org.candour.proof.ByteString;

/**
 * A user's private note on a case or on one of its papers.
 *
 * @param subject the case id
 * @param about the part of the case that the note is on
 * @param by the due date, if the note is a task
 * @param done whether that task is complete
 */
public record OwnNoteRow(
    String subject,
    PersonId person,
    String about,
    Instant at,
    ByteString content,
    Optional<LocalDate> by,
    boolean done) {
  /** Creates a note that is not a task. */
  public OwnNoteRow(String subject, PersonId person, String about, Instant at, ByteString content) {
    this(subject, person, about, at, content, Optional.empty(), false);
  }

  /** Returns a copy with another text. */
  public OwnNoteRow withContent(ByteString text) {
    return new OwnNoteRow(subject, person, about, at, text, by, done);
  }
}
