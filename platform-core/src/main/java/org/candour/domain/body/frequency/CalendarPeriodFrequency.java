package org.candour.domain.body.frequency;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import org.candour.domain.body.frequency.ExpectedOccurrence.State;
import org.candour.domain.rule.Plural;
import org.candour.domain.time.CalendarCycle;
import org.candour.domain.time.LondonTime;
import org.candour.domain.time.WorkingCalendar;

/**
 * Requires a minimum number of occurrences in each calendar period. A period that began before the
 * requirement first applied is never counted as missed.
 *
 * @param called the name of the period, such as "year"
 */
public record CalendarPeriodFrequency(int atLeast, CalendarCycle cycle, String called)
    implements Frequency {
  @Override
  public List<ExpectedOccurrence> on(
      LocalDate day, Occurrences occurrences, WorkingCalendar calendar) {
    List<ExpectedOccurrence> all = new ArrayList<>();
    CalendarCycle.Span span = cycle.onOrAfter(occurrences.since());
    while (span.last().isBefore(day)) {
      addIfMissed(span, occurrences, day, all);
      span = cycle.next(span);
    }
    all.add(currentPeriod(cycle.of(occurrences.dueFrom(day)), occurrences, day));
    return all;
  }

  private void addIfMissed(
      CalendarCycle.Span span,
      Occurrences occurrences,
      LocalDate day,
      List<ExpectedOccurrence> all) {
    int held = countIn(span, occurrences.covered(day));
    if (held < atLeast) {
      String message = "Missed: " + counted(held, occurrences) + " " + span.describe() + ".";
      all.add(new ExpectedOccurrence(State.MISSED, span.last(), message));
    }
  }

  private ExpectedOccurrence currentPeriod(
      CalendarCycle.Span span, Occurrences occurrences, LocalDate day) {
    int held = countIn(span, occurrences.covered(day));
    int set = countIn(span, occurrences.scheduled(day));
    String message =
        counted(held, occurrences) + ", " + set + " scheduled, " + span.describe() + ".";
    if (held >= atLeast) {
      return new ExpectedOccurrence(State.KEPT, span.last(), message);
    }
    int missing = atLeast - held - set;
    return missing <= 0
        ? new ExpectedOccurrence(State.SET, span.last(), message)
        : new ExpectedOccurrence(
            State.OPEN,
            span.last(),
            message
                + " "
                + missing
                + " more to schedule by "
                + LondonTime.format(span.last())
                + ".");
  }

  private String counted(int held, Occurrences occurrences) {
    return held + " of " + occurrences.words().count(atLeast) + " " + occurrences.words().done();
  }

  private static int countIn(CalendarCycle.Span span, List<LocalDate> days) {
    return (int) days.stream().filter(span::contains).count();
  }

  @Override
  public String displayText() {
    return "at least " + Plural.times(atLeast) + " in each " + called;
  }

  @Override
  public LocalDate firstWholePeriod(LocalDate day) {
    return cycle.onOrAfter(day).first();
  }

  @Override
  public List<LocalDate> countedDays(Occurrences occurrences, LocalDate day) {
    return occurrences.covered(day);
  }
}
