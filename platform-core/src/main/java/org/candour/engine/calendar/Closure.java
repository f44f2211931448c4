package org.candour.engine.calendar;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.candour.domain.journal.CalendarEvent.DaysClosed;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.time.WorkingCalendar;

/**
 * A day or period on which a partnership is closed, with its status.
 *
 * @param entry the entry that created it
 * @param asked the entry awaiting a second person's approval, if any
 */
public record Closure(JournalEntry entry, State state, Optional<JournalEntry> asked) {
  /** The status of a closure. */
  public enum State {
    /** The closure is awaiting a second person's approval. */
    TO_CLOSE,
    CLOSED,
    /** Still closed, with a reopening awaiting a second person's approval. */
    TO_OPEN,
    /** Withdrawn, or never approved. */
    OPEN
  }

  private DaysClosed event() {
    return (DaysClosed) entry.event();
  }

  /** Returns the closure's id: the sequence number of its entry in the partnership's journal. */
  public long sequence() {
    return entry.sequence();
  }

  public LocalDate from() {
    return event().from();
  }

  public LocalDate until() {
    return event().until();
  }

  public String name() {
    return event().name();
  }

  /** Returns whether its days currently count as closed. */
  public boolean counts() {
    return state == State.CLOSED || state == State.TO_OPEN;
  }

  /** Returns the days from Monday to Friday in a range (inclusive). */
  public static List<LocalDate> weekdays(LocalDate from, LocalDate until) {
    return from.isAfter(until)
        ? List.of()
        : from.datesUntil(until.plusDays(1))
            .filter(day -> !WorkingCalendar.isWeekend(day))
            .toList();
  }

  boolean includes(LocalDate day) {
    return !day.isBefore(from()) && !day.isAfter(until());
  }

  Closure withState(State other, Optional<JournalEntry> waiting) {
    return new Closure(entry, other, waiting);
  }
}
