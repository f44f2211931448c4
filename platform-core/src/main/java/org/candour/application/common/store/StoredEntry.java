package org.candour.application.common.store;

import java.time.Instant;
import java.time.LocalDate;
import java.util.Locale;
import java.util.Optional;
import org.candour.domain.journal.JournalSubject;
import org.candour.domain.tenancy.PersonId;
import org.candour.proof.ByteString;

/**
 * A journal entry as stored.
 *
 * @param subject the 26-character id of the case, body, audit or partnership that owns the journal
 * @param subjectKind the kind of subject ("case", "body", "partnership"), constant within a journal
 * @param sequence the sequence number, from 1 and without gaps
 * @param kind the event type
 * @param format the serialisation format version, so that old content stays readable
 * @param happenedFrom when the event occurred, or the start of the day if only the date is known
 * @param happenedDay the date, if only the date is known
 * @param framework the framework version it was validated against
 * @param calendar the calendar version it was validated with
 * @param content the bytes that are hashed
 * @param previous the hash of the previous entry
 */
public record StoredEntry(
    String subject,
    String subjectKind,
    long sequence,
    String kind,
    int format,
    Instant happenedFrom,
    Optional<LocalDate> happenedDay,
    Instant recorded,
    PersonId person,
    int framework,
    int calendar,
    ByteString content,
    ByteString previous,
    ByteString hash) {
  /** Returns the entry's journal, under its stored id. */
  public JournalSubject journal() {
    return new JournalSubject(
        JournalSubject.Kind.valueOf(subjectKind.toUpperCase(Locale.ROOT)), subject);
  }
}
