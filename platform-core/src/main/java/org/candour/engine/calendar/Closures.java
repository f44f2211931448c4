package org.candour.engine.calendar;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.domain.journal.CalendarEvent.CalendarChangeDecided;
import org.candour.domain.journal.CalendarEvent.DaysClosed;
import org.candour.domain.journal.CalendarEvent.DaysReopened;
import org.candour.domain.journal.JournalEntry;
import org.candour.engine.calendar.Closure.State;

/** All of a partnership's closures, past and present, in the order entered. */
public record Closures(List<Closure> all) {
  public Closures {
    all = List.copyOf(all);
  }

  /**
   * Reads the closures from a partnership's journal. An entry that is not yet effective is awaiting
   * a second person.
   */
  public static Closures in(List<JournalEntry> journal) {
    Map<Long, Closure> bySequence = new LinkedHashMap<>();
    for (JournalEntry entry : journal) {
      if (entry.event() instanceof DaysClosed) {
        bySequence.put(
            entry.sequence(),
            entry.effective()
                ? new Closure(entry, State.CLOSED, Optional.empty())
                : new Closure(entry, State.TO_CLOSE, Optional.of(entry)));
      } else if (entry.event() instanceof DaysReopened daysOpened) {
        bySequence.computeIfPresent(
            daysOpened.sequence(),
            (sequence, closure) ->
                entry.effective()
                    ? closure.withState(State.OPEN, Optional.empty())
                    : closure.withState(State.TO_OPEN, Optional.of(entry)));
      } else if (entry.event() instanceof CalendarChangeDecided daysAnswered) {
        bySequence.replaceAll((sequence, closure) -> answered(closure, daysAnswered));
      }
    }
    return new Closures(new ArrayList<>(bySequence.values()));
  }

  private static Closure answered(Closure closure, CalendarChangeDecided daysAnswered) {
    if (closure.asked().filter(entry -> entry.sequence() == daysAnswered.sequence()).isEmpty()) {
      return closure;
    }
    boolean closed = (closure.state() == State.TO_CLOSE) == daysAnswered.agreed();
    return closure.withState(closed ? State.CLOSED : State.OPEN, Optional.empty());
  }

  /** Finds the closure created at this sequence number. */
  public Optional<Closure> at(long sequence) {
    return all.stream().filter(closure -> closure.sequence() == sequence).findFirst();
  }

  /** Finds the closure whose entry at this sequence number is awaiting a second person. */
  public Optional<Closure> awaitingApprovalAt(long sequence) {
    return all.stream()
        .filter(
            closure -> closure.asked().filter(entry -> entry.sequence() == sequence).isPresent())
        .findFirst();
  }

  /** Returns the closures that are in force or awaiting approval. */
  public List<Closure> activeOrPending() {
    return all.stream().filter(closure -> closure.state() != State.OPEN).toList();
  }
}
