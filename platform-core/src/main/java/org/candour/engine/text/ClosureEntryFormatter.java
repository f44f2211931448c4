package org.candour.engine.text;

import java.util.List;
import java.util.Optional;
import org.candour.domain.journal.CalendarEvent.CalendarChangeDecided;
import org.candour.domain.journal.CalendarEvent.DaysClosed;
import org.candour.domain.journal.CalendarEvent.DaysReopened;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.time.LondonTime;

/** Describes entries about a partnership's office closures. */
record ClosureEntryFormatter(List<JournalEntry> history) {

  /** Returns the title, or empty if the event is not about closures. */
  Optional<String> title(JournalEvent event) {
    if (event instanceof DaysClosed daysClosed) {
      return Optional.of("Non-working days added: " + days(daysClosed));
    }
    if (event instanceof DaysReopened daysOpened) {
      return Optional.of("Non-working days removed: " + closedDays(daysOpened.sequence()));
    }
    if (event instanceof CalendarChangeDecided daysAnswered) {
      return Optional.of(
          (daysAnswered.agreed() ? "Change approved" : "Change rejected")
              + ", entry "
              + daysAnswered.sequence()
              + ": "
              + closedDays(daysAnswered.sequence()));
    }
    return Optional.empty();
  }

  /** Returns the details. */
  Optional<String> details(JournalEvent event) {
    return event instanceof DaysClosed daysClosed
        ? Optional.of(daysClosed.name() + ".")
        : Optional.empty();
  }

  /** Describes the second person's decision, if the entry needed one. */
  Optional<String> approvalOutcome(JournalEntry entry) {
    return history.stream()
        .filter(
            e ->
                e.event() instanceof CalendarChangeDecided daysAnswered
                    && daysAnswered.sequence() == entry.sequence())
        .map(
            e ->
                ((CalendarChangeDecided) e.event()).agreed()
                    ? "Approved in entry " + e.sequence() + "."
                    : "Rejected in entry " + e.sequence() + ", so it never took effect.")
        .findFirst();
  }

  /**
   * Describes the closed days that an entry refers to, following a reopening back to its closure.
   */
  private String closedDays(long sequence) {
    JournalEvent event =
        history.stream()
            .filter(entry -> entry.sequence() == sequence)
            .map(JournalEntry::event)
            .findFirst()
            .orElse(null);
    if (event instanceof DaysClosed closed) {
      return days(closed);
    }
    return event instanceof DaysReopened opened
        ? closedDays(opened.sequence())
        : "dates not available";
  }

  private static String days(DaysClosed daysClosed) {
    return LondonTime.formatDays(daysClosed.from(), daysClosed.until());
  }
}
