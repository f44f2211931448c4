package org.candour.engine.people;

import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.domain.journal.AppointmentEvent.Appointed;
import org.candour.domain.journal.AppointmentEvent.AppointmentEnded;
import org.candour.domain.journal.ErasureEvent;
import org.candour.domain.journal.InvitationEvent;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.PersonEvent.ContactDetailsSet;
import org.candour.domain.journal.PersonEvent.PersonNamed;
import org.candour.domain.journal.RetentionEvent;
import org.candour.domain.pathway.RetentionRules;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.retention.RetentionStatus;
import org.candour.engine.validation.Journal;

/**
 * A partnership's journal grouped by person, for the retention of personal data.
 *
 * @param entries each person's entries in order, including corrections and erasures of them
 */
public record PersonRecords(Roster roster, Map<PersonId, List<JournalEntry>> entries) {

  /** Groups the journal. A person who accepted an invitation is one person under both ids. */
  public static PersonRecords in(List<JournalEntry> journal) {
    Roster roster = Roster.of(Journal.of(journal), Instant.MAX);
    Map<PersonId, List<JournalEntry>> all = new LinkedHashMap<>();
    Map<Long, PersonId> bySequence = new HashMap<>();
    Map<String, PersonId> byAppointment = new HashMap<>();
    for (JournalEntry entry : journal) {
      if (entry.event() instanceof Appointed appointed) {
        byAppointment.put(appointed.appointment(), appointed.person());
      }
      person(entry.event(), byAppointment)
          .map(roster::resolve)
          .or(() -> RetentionStatus.targetEntry(entry.event()).map(bySequence::get))
          .ifPresent(
              person -> {
                bySequence.put(entry.sequence(), person);
                all.computeIfAbsent(person, personId -> new ArrayList<>()).add(entry);
              });
    }
    return new PersonRecords(roster, all);
  }

  private static Optional<PersonId> person(
      JournalEvent event, Map<String, PersonId> byAppointment) {
    if (event instanceof PersonNamed personNamed) {
      return Optional.of(personNamed.person());
    }
    if (event instanceof ContactDetailsSet howToReach) {
      return Optional.of(howToReach.person());
    }
    if (event instanceof Appointed appointed) {
      return Optional.of(appointed.person());
    }
    if (event instanceof InvitationEvent.AccountConfirmationRequested request) {
      return Optional.of(request.invited()); // an account that was not confirmed has no record
    }
    if (event instanceof AppointmentEnded appointmentEnded) {
      return Optional.ofNullable(byAppointment.get(appointmentEnded.appointment()));
    }
    return event instanceof RetentionEvent retentionEvent
        ? retentionEvent.person()
        : Optional.empty();
  }

  /**
   * Returns whether any personal data about the person remains, apart from the reason for an
   * erasure.
   */
  public boolean hasPersonalData(PersonId person) {
    return entries.getOrDefault(person, List.of()).stream()
        .filter(entry -> !(entry.event() instanceof ErasureEvent.ValuesErased))
        .anyMatch(entry -> !RetentionStatus.personal(entry).isEmpty());
  }

  /** Returns the person's retention status, or empty if the id is unknown. */
  public Optional<RetentionStatus> retentionStatus(PersonId person, RetentionRules retention) {
    return Optional.ofNullable(entries.get(person))
        .map(
            journalEntries ->
                RetentionStatus.of(
                    person, lastDay(person, journalEntries), journalEntries, retention));
  }

  /**
   * Returns the last day on which the person held a role or, if they never did, the day their name
   * was last recorded.
   */
  private Optional<LocalDate> lastDay(PersonId person, List<JournalEntry> journalEntries) {
    List<Optional<LocalDate>> ends =
        roster.held().stream()
            .filter(status -> !status.withdrawn() && status.appointment().person().equals(person))
            .map(status -> status.appointment().until())
            .toList();
    if (ends.contains(Optional.<LocalDate>empty())) {
      return Optional.empty();
    }
    return ends.stream()
        .flatMap(Optional::stream)
        .max(Comparator.naturalOrder())
        .or(
            () ->
                journalEntries.stream()
                    .filter(entry -> entry.event() instanceof PersonNamed)
                    .map(entry -> entry.metadata().happened().day())
                    .max(Comparator.naturalOrder()));
  }
}
