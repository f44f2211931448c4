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
import org.candour.engine.retention.RetentionStanding;
import org.candour.journal.Entry;
import org.candour.journal.Happening;
import org.candour.journal.Happening.Appointed;
import org.candour.journal.Happening.AppointmentEnded;
import org.candour.journal.Happening.HowToReach;
import org.candour.journal.Happening.OfRecord;
import org.candour.journal.Happening.PersonNamed;
import org.candour.pathway.Retention;
import org.candour.tenancy.PersonId;

/**
 * A partnership's journal grouped by person, for the retention of personal data.
 *
 * @param entries each person's entries in order, including corrections and erasures of them
 */
public record PersonRecords(Roster roster, Map<PersonId, List<Entry>> entries) {

  /** Groups the journal. A person who accepted an invitation is one person under both ids. */
  public static PersonRecords in(List<Entry> journal) {
    Roster roster = Roster.of(journal, Instant.MAX);
    Map<PersonId, List<Entry>> all = new LinkedHashMap<>();
    Map<Long, PersonId> byPlace = new HashMap<>();
    Map<String, PersonId> byAppointment = new HashMap<>();
    for (Entry entry : journal) {
      if (entry.what() instanceof Appointed it) {
        byAppointment.put(it.appointment(), it.person());
      }
      person(entry.what(), byAppointment)
          .map(roster::who)
          .or(() -> RetentionStanding.about(entry.what()).map(byPlace::get))
          .ifPresent(
              person -> {
                byPlace.put(entry.place(), person);
                all.computeIfAbsent(person, its -> new ArrayList<>()).add(entry);
              });
    }
    return new PersonRecords(roster, all);
  }

  private static Optional<PersonId> person(Happening what, Map<String, PersonId> byAppointment) {
    if (what instanceof PersonNamed it) {
      return Optional.of(it.person());
    }
    if (what instanceof HowToReach it) {
      return Optional.of(it.person());
    }
    if (what instanceof Appointed it) {
      return Optional.of(it.person());
    }
    if (what instanceof Happening.AccountConfirmationRequested request) {
      return Optional.of(request.invited()); // an account that was not confirmed has no record
    }
    if (what instanceof AppointmentEnded it) {
      return Optional.ofNullable(byAppointment.get(it.appointment()));
    }
    return what instanceof OfRecord it ? it.person() : Optional.empty();
  }

  /**
   * Returns whether any personal data about the person remains, apart from the reason for an
   * erasure.
   */
  public boolean knows(PersonId person) {
    return entries.getOrDefault(person, List.of()).stream()
        .filter(entry -> !(entry.what() instanceof Happening.ValuesErased))
        .anyMatch(entry -> !RetentionStanding.personal(entry).isEmpty());
  }

  /** Returns the person's retention status, or empty if the id is unknown. */
  public Optional<RetentionStanding> standing(PersonId person, Retention retention) {
    return Optional.ofNullable(entries.get(person))
        .map(its -> RetentionStanding.of(person, lastDay(person, its), its, retention));
  }

  /**
   * Returns the last day on which the person held a role or, if they never did, the day their name
   * was last recorded.
   */
  private Optional<LocalDate> lastDay(PersonId person, List<Entry> its) {
    List<Optional<LocalDate>> ends =
        roster.held().stream()
            .filter(held -> !held.withdrawn() && held.appointment().person().equals(person))
            .map(held -> held.appointment().until())
            .toList();
    if (ends.contains(Optional.<LocalDate>empty())) {
      return Optional.empty();
    }
    return ends.stream()
        .flatMap(Optional::stream)
        .max(Comparator.naturalOrder())
        .or(
            () ->
                its.stream()
                    .filter(entry -> entry.what() instanceof PersonNamed)
                    .map(entry -> entry.stamp().happened().day())
                    .max(Comparator.naturalOrder()));
  }
}
