package org.candour.domain.time;

import java.time.LocalDate;
import java.time.Month;
import java.time.format.TextStyle;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import org.candour.domain.rule.Sentence;

/**
 * A limit in days, weeks or working days that skips whole months. Not supported for hours or
 * months.
 */
public record LimitExcludingMonths(Limit of, Set<Month> months) implements Limit {
  private static final int WEEK = 7;

  public LimitExcludingMonths {
    months = Set.copyOf(months);
    if (!mayLeaveOut(of) || months.isEmpty() || months.size() == Month.values().length) {
      throw new IllegalArgumentException("No days can be counted so: " + of.displayText());
    }
  }

  /** Returns whether the limit counts days, so that months can be skipped. */
  public static boolean mayLeaveOut(Limit limit) {
    return limit instanceof Days
        || limit instanceof Weeks
        || (limit instanceof WorkingDays workingDays
            && workingDays.counting() == CountingConvention.RECEIPT_IS_DAY_0);
  }

  @Override
  public DeadlineCalculation from(EventTime anchor, WorkingCalendar calendar) {
    LocalDate day = anchor.day();
    for (int left = count(); left > 0; ) {
      day = day.plusDays(1);
      left -= counts(day, calendar) ? 1 : 0;
    }
    return new DeadlineCalculation(
        anchor,
        this,
        day,
        LondonTime.endOf(day),
        closed(anchor.day(), day, calendar),
        usesWorkingDays() && day.isAfter(calendar.knownUntil()),
        false,
        calendar);
  }

  private int count() {
    if (of instanceof WorkingDays workingDays) {
      return workingDays.count();
    }
    return of instanceof Weeks weeks ? WEEK * weeks.count() : ((Days) of).count();
  }

  private boolean usesWorkingDays() {
    return of instanceof WorkingDays;
  }

  private boolean counts(LocalDate day, WorkingCalendar calendar) {
    return !months.contains(day.getMonth()) && (!usesWorkingDays() || calendar.isWorkingDay(day));
  }

  private List<SkippedDay> closed(LocalDate from, LocalDate until, WorkingCalendar calendar) {
    return usesWorkingDays()
        ? calendar.closedBetween(from.plusDays(1), until).stream()
            .filter(skipped -> !months.contains(skipped.day().getMonth()))
            .toList()
        : List.of();
  }

  @Override
  public String displayText() {
    return of.displayText() + skippedMonthsText();
  }

  @Override
  public String explain(DeadlineCalculation calculation) {
    return of.explain(calculation) + "," + skippedMonthsText();
  }

  private String skippedMonthsText() {
    return " leaving out "
        + Sentence.and(
            new TreeSet<>(months)
                .stream().map(month -> month.getDisplayName(TextStyle.FULL, Locale.UK)).toList());
  }
}
