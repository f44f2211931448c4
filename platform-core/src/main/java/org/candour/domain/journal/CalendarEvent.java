package org.candour.domain.journal;

import java.time.LocalDate;
import java.util.Map;
import org.candour.domain.criteria.Value;
import org.candour.domain.storage.Stored;

/** An event about a partnership's office closure days. */
public sealed interface CalendarEvent extends JournalEvent {
  /**
   * Days were marked as non-working, for an office closure or a proclaimed holiday.
   *
   * @param until the last day
   * @param name the reason, shown to all users beside each date it moves; never personal data
   */
  @Stored("days-closed")
  record DaysClosed(LocalDate from, LocalDate until, String name) implements CalendarEvent {}

  /**
   * Closed days became working days again.
   *
   * @param place the sequence number of the entry that closed them
   * @param clears whether the change would clear an overdue item
   */
  @Stored("days-opened")
  record DaysOpened(long place, boolean clears, Map<String, Value> answers)
      implements CalendarEvent {
    public DaysOpened {
      answers = Map.copyOf(answers);
    }
  }

  /**
   * A second person approved or rejected a pending calendar change.
   *
   * @param place the sequence number of the pending entry
   */
  @Stored("days-answered")
  record DaysAnswered(long place, boolean agreed, Map<String, Value> answers)
      implements CalendarEvent {
    public DaysAnswered {
      answers = Map.copyOf(answers);
    }
  }
}
