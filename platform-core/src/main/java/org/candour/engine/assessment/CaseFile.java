package org.candour.engine.assessment;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.candour.domain.body.appointment.Appointments;
import org.candour.domain.framework.Framework;
import org.candour.domain.framework.FrameworkHistory;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.JournalSubject;
import org.candour.domain.time.WorkingCalendar;
import org.candour.engine.contacts.Contacts;
import org.candour.engine.validation.Authority;
import org.candour.engine.validation.Journal;

/**
 * The engine's input for one case, as immutable values.
 *
 * @param journal its entries, in order
 * @param calendar the current calendar
 * @param appointments the appointments for all dates
 */
public record CaseFile(
    JournalSubject subject,
    Journal journal,
    FrameworkHistory frameworks,
    WorkingCalendar calendar,
    Appointments appointments) {
  public CaseFile(
      JournalSubject subject,
      List<JournalEntry> journal,
      FrameworkHistory frameworks,
      WorkingCalendar calendar,
      Appointments appointments) {
    this(subject, Journal.of(journal), frameworks, calendar, appointments);
  }

  /**
   * Returns the appointments at an instant, without those already given up. They determine what a
   * user may do or see.
   */
  public Appointments appointmentsAt(Instant moment) {
    return appointments.at(moment);
  }

  public Authority authorityAt(Instant moment) {
    return Authority.at(moment, frameworks, appointments);
  }

  /** Returns the version of the framework that a review runs under. */
  public Optional<Framework> frameworkOf(ReviewStatus review) {
    return frameworks.version(review.version());
  }

  /** Returns a copy with only these entries. */
  public CaseFile withJournal(List<JournalEntry> entries) {
    return new CaseFile(subject, entries, frameworks, calendar, appointments);
  }

  /** Returns a copy with other versions of the policy. */
  public CaseFile withFrameworks(FrameworkHistory other) {
    return new CaseFile(subject, journal, other, calendar, appointments);
  }

  /** Returns a copy with a different calendar. */
  public CaseFile withCalendar(WorkingCalendar other) {
    return new CaseFile(subject, journal, frameworks, other, appointments);
  }

  /** Returns a copy with an entry appended. */
  public CaseFile plus(JournalEntry entry) {
    Journal longer = journal.plus(List.of(entry));
    return new CaseFile(subject, longer, frameworks, calendar, appointments);
  }

  /** Returns the family members and practitioners to contact, and the promises made to them. */
  public Contacts contacts() {
    return Contacts.of(journal(), frameworks().meanings());
  }
}
