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
   * @param sequence the sequence number of the entry that closed them
   * @param clears whether the change would clear an overdue item
   */
  @Stored("days-opened")
  record DaysReopened(@Stored("place") long sequence, boolean clears, Map<String, Value> answers)
      implements CalendarEvent {
    public DaysReopened {
      answers = Map.copyOf(answers);
    }
  }

  /**
   * A second person approved or rejected a pending calendar change.
   *
   * @param sequence the sequence number of the pending entry
   */
  @Stored("days-answered")
  record CalendarChangeDecided(
      @Stored("place") long sequence, boolean agreed, Map<String, Value> answers)
      implements CalendarEvent {
    public CalendarChangeDecided {
      answers = Map.copyOf(answers);
    }
  }
}
