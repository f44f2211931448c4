package org.candour.wording;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.candour.journal.Entry;
import org.candour.journal.Happening;
import org.candour.journal.Happening.DaysAnswered;
import org.candour.journal.Happening.DaysClosed;
import org.candour.journal.Happening.DaysOpened;
import org.candour.time.Civil;

/** Describes entries about a partnership's office closures. */
record ClosureWords(List<Entry> history) {

  /** Returns the title, or empty if the event is not about closures. */
  Optional<String> title(Happening what) {
    if (what instanceof DaysClosed it) {
      return Optional.of("Closed: " + days(it));
    }
    if (what instanceof DaysOpened it) {
      return Optional.of("Open again: " + closed(it.place()));
    }
    return what instanceof DaysAnswered it
        ? Optional.of(
            (it.agreed() ? "A second person agreed" : "Not agreed")
                + ", entry "
                + it.place()
                + ": "
                + closed(it.place()))
        : Optional.empty();
  }

  /** Returns the details. */
  Optional<String> says(Happening what) {
    return what instanceof DaysClosed it ? Optional.of(it.name() + ".") : Optional.empty();
  }

  /** Describes the second person's decision, if the entry needed one. */
  Optional<String> answer(Entry entry) {
    return history.stream()
        .filter(e -> e.what() instanceof DaysAnswered it && it.place() == entry.place())
        .map(
            e ->
                ((DaysAnswered) e.what()).agreed()
                    ? "It counts since entry " + e.place() + "."
                    : "It was not agreed to in entry " + e.place() + ", and never counted.")
        .findFirst();
  }

  /**
   * Describes the closed days that an entry refers to, following a reopening back to its closure.
   */
  private String closed(long place) {
    Optional<Happening> what =
        history.stream().filter(e -> e.place() == place).map(Entry::what).findFirst();
    return what.flatMap(
            its ->
                its instanceof DaysClosed closed
                    ? Optional.of(days(closed))
                    : its instanceof DaysOpened opened
                        ? Optional.of(closed(opened.place()))
                        : Optional.empty())
        .orElse("days that were closed");
  }

  private static String days(DaysClosed it) {
    return days(it.from(), it.until());
  }

  private static String days(LocalDate from, LocalDate until) {
    return from.equals(until) ? Civil.words(from) : Civil.words(from) + " to " + Civil.words(until);
  }
}
