package org.candour.engine.meetings;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.candour.domain.journal.AttendanceEvent.Arrived;
import org.candour.domain.journal.AttendanceEvent.ChairTaken;
import org.candour.domain.journal.AttendanceEvent.Departed;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.validation.Journal;
import org.candour.engine.validation.KnownEntry;

/**
 * Who is present at a meeting at an instant, and who has left.
 *
 * <p>Arrivals and departures may be entered afterwards in any order. Each person's are sorted by
 * time of occurrence, or left in recorded order if a time is unknown.
 *
 * @param chair the person who last took the chair, if present; after they leave, the chair is empty
 *     until they return or another person takes it
 */
record Presence(List<Arrived> present, List<Arrived> departed, Optional<PersonId> chair) {

  static Presence of(String meeting, Journal journal, Instant at) {
    Map<PersonId, List<KnownEntry>> byPerson = new LinkedHashMap<>();
    for (KnownEntry entry : journal.known()) {
      if (entry.isActive() && !entry.happened().start().isAfter(at)) {
        person(entry.event(), meeting)
            .ifPresent(
                person -> byPerson.computeIfAbsent(person, x -> new ArrayList<>()).add(entry));
      }
    }
    List<Arrived> here = new ArrayList<>();
    List<Arrived> gone = new ArrayList<>();
    byPerson.values().forEach(moves -> classify(inOrder(moves), here, gone));
    Set<PersonId> in = here.stream().map(Arrived::person).collect(Collectors.toSet());
    return new Presence(here, gone, chair(meeting, journal, at, turn -> true).filter(in::contains));
  }

  /** Returns who took the last of the turns in the chair that count, even if they have left. */
  static Optional<PersonId> chair(
      String meeting, Journal journal, Instant at, Predicate<KnownEntry> counts) {
    List<KnownEntry> taken =
        journal
            .active()
            .filter(entry -> entry.event() instanceof ChairTaken c && c.meeting().equals(meeting))
            .filter(entry -> !entry.happened().start().isAfter(at))
            .filter(counts)
            .toList();
    return inOrder(taken).stream()
        .map(entry -> ((ChairTaken) entry.event()).person())
        .reduce((earlier, later) -> later);
  }

  private static Optional<PersonId> person(JournalEvent event, String meeting) {
    if (event instanceof Arrived a && a.meeting().equals(meeting)) {
      return Optional.of(a.person());
    }
    return event instanceof Departed d && d.meeting().equals(meeting)
        ? Optional.of(d.person())
        : Optional.empty();
  }

  private static List<KnownEntry> inOrder(List<KnownEntry> moves) {
    return moves.stream().anyMatch(entry -> entry.happened().dayOnly())
        ? moves
        : moves.stream().sorted(Comparator.comparing(entry -> entry.happened().start())).toList();
  }

  private static void classify(List<KnownEntry> moves, List<Arrived> here, List<Arrived> gone) {
    Optional<Arrived> last = Optional.empty();
    boolean in = false;
    for (KnownEntry move : moves) {
      in = move.event() instanceof Arrived;
      last = move.event() instanceof Arrived a ? Optional.of(a) : last;
    }
    last.ifPresent(in ? here::add : gone::add);
  }
}
