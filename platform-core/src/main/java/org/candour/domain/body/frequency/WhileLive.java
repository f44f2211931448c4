package org.candour.domain.body.frequency;

import java.time.LocalDate;
import java.util.List;
import org.candour.domain.time.Recurrence;
import org.candour.domain.time.WorkingCalendar;

/**
 * Requires an occurrence at a fixed interval while at least one review of a type is live, counted
 * from the start of the first. Nothing is required while none is live.
 *
 * @param name the display name of the review type
 */
public record WhileLive(String review, String name, Recurrence recurrence) implements Frequency {
  @Override
  public List<ExpectedOccurrence> on(
      LocalDate day, Occurrences occurrences, WorkingCalendar calendar) {
    return occurrences.livePeriods(review).stream()
        .filter(spell -> !spell.from().isAfter(day))
        .flatMap(spell -> in(spell, day, occurrences, calendar).stream())
        .toList();
  }

  private List<ExpectedOccurrence> in(
      Occurrences.Live spell, LocalDate day, Occurrences occurrences, WorkingCalendar calendar) {
    LocalDate until = spell.until().filter(end -> !end.isAfter(day)).orElse(day);
    boolean over = spell.until().map(end -> !end.isAfter(day)).orElse(false);
    return FixedInterval.rounds(recurrence, spell.from(), until, day, occurrences, calendar)
        .stream()
        .filter(expected -> !over || expected.state() == ExpectedOccurrence.State.MISSED)
        .toList();
  }

  @Override
  public String displayText() {
    return recurrence.displayText() + " while a review is live: " + name;
  }
}
