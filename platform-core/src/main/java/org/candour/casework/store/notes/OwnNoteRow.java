package org.candour.casework.store.notes;

import java.time.Instant;
import java.time.LocalDate;
import java.util.Optional;
import org.candour.proof.Octets;
import org.candour.tenancy.PersonId;

/**
 * What somebody notes for themself: on a paper of a case, or on the case.
 *
 * @param subject the case
 * @param about what of it the note is on
 * @param by the day by which they want to have done it, where the note is a task
 * @param done whether that task is done
 */
public record OwnNoteRow(
    String subject,
    PersonId person,
    String about,
    Instant at,
    Octets content,
    Optional<LocalDate> by,
    boolean done) {
  /** One that is no task. */
  public OwnNoteRow(String subject, PersonId person, String about, Instant at, Octets content) {
    this(subject, person, about, at, content, Optional.empty(), false);
  }

  /** The same note with another text. */
  public OwnNoteRow withContent(Octets text) {
    return new OwnNoteRow(subject, person, about, at, text, by, done);
  }
}
