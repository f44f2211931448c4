package org.candour.domain.body.frequency;

import java.time.LocalDate;
import java.time.Month;
import java.time.YearMonth;
import java.time.format.TextStyle;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import org.candour.domain.body.frequency.ExpectedOccurrence.State;
import org.candour.domain.rule.Sentence;
import org.candour.domain.time.WorkingCalendar;

/**
 * Requires an occurrence in each of the given months of the year.
 *
 * @param usually whether another month is acceptable, so that a skipped month is reported for
 *     information only
 */
public record InMonths(Set<Month> months, boolean usually) implements Frequency {
  public InMonths {
    months = Set.copyOf(months);
    if (months.isEmpty()) {
      throw new IllegalArgumentException("at least one month is named");
    }
  }

  @Override
  public List<ExpectedOccurrence> on(
      LocalDate day, Occurrences occurrences, WorkingCalendar calendar) {
    List<ExpectedOccurrence> all = new ArrayList<>();
    YearMonth month = YearMonth.from(occurrences.since().minusDays(1)).plusMonths(1);
    YearMonth now = YearMonth.from(day);
    while (month.isBefore(now)) {
      if (months.contains(month.getMonth()) && none(month, occurrences.done(day))) {
        all.add(skipped(month, occurrences));
      }
      month = month.plusMonths(1);
    }
    all.add(next(day, occurrences));
    return all;
  }

  private ExpectedOccurrence skipped(YearMonth month, Occurrences occurrences) {
    String message =
        "No "
            + occurrences.words().singular()
            + " "
            + occurrences.words().done()
            + " in "
            + displayText(month);
    return usually
        ? new ExpectedOccurrence(
            State.UNUSUAL, month.atEndOfMonth(), message + ", when there usually is one.")
        : new ExpectedOccurrence(State.MISSED, month.atEndOfMonth(), "Missed: " + message + ".");
  }

  /**
   * Returns the first listed month, from the current one onwards, that has no completed occurrence.
   */
  private ExpectedOccurrence next(LocalDate day, Occurrences occurrences) {
    YearMonth month = YearMonth.from(occurrences.dueFrom(day));
    while (!months.contains(month.getMonth()) || !none(month, occurrences.done(day))) {
      month = month.plusMonths(1);
    }
    LocalDate last = month.atEndOfMonth();
    String message =
        (usually ? "Usually " : "To be ")
            + occurrences.words().done()
            + " in "
            + displayText(month)
            + ".";
    return ExpectedOccurrence.pending(last, day, !none(month, occurrences.scheduled(day)), message);
  }

  private static boolean none(YearMonth month, List<LocalDate> days) {
    return days.stream().noneMatch(day -> YearMonth.from(day).equals(month));
  }

  private static String displayText(YearMonth month) {
    return displayText(month.getMonth()) + " " + month.getYear();
  }

  private static String displayText(Month month) {
    return month.getDisplayName(TextStyle.FULL, Locale.UK);
  }

  @Override
  public String displayText() {
    List<String> names = new TreeSet<>(months).stream().map(InMonths::displayText).toList();
    return (usually ? "usually in " : "in ") + Sentence.and(names);
  }

  @Override
  public LocalDate firstWholePeriod(LocalDate day) {
    return YearMonth.from(day.minusDays(1)).plusMonths(1).atDay(1);
  }
}
