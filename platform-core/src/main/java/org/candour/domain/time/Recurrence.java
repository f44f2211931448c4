package org.candour.domain.time;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * How often a task recurs, in days, weeks or months.
 *
 * @param fromTheLast whether each period runs from the last completion; otherwise the schedule is
 *     fixed from the first event
 */
public record Recurrence(Limit period, boolean fromTheLast) {
  private static final int MIN_PERIODS = 10;

  public Recurrence {
    if (!mayRepeat(period)) {
      throw new IllegalArgumentException("This does not come round: " + period.displayText());
    }
  }

  /** Returns whether a limit can be used as a recurrence period. */
  public static boolean mayRepeat(Limit period) {
    return (period instanceof Days days && fits(days.count()))
        || (period instanceof Weeks weeks && fits(weeks.count()))
        || (period instanceof Months months && fits(months.count()) && !months.andAHalf());
  }

  private static boolean fits(int count) {
    return count > 0 && count <= Limit.MAX_AMOUNT / MIN_PERIODS;
  }

  /**
   * The missed, current and next deadlines.
   *
   * @param missed the deadlines that were missed, oldest first
   * @param due the current deadline; empty if the task is done for this period
   * @param next the following deadline
   */
  public record Occurrences(
      List<DeadlineCalculation> missed,
      Optional<DeadlineCalculation> due,
      DeadlineCalculation next) {
    public Occurrences {
      missed = List.copyOf(missed);
    }

    /** Returns the current deadline, or the next one if this period is done. */
    public DeadlineCalculation soonest() {
      return due.orElse(next);
    }
  }

  /**
   * Calculates the deadlines as of a day.
   *
   * @param first the start of the schedule
   * @param done the completion times, in any order
   */
  public Occurrences on(
      EventTime today, EventTime first, List<EventTime> done, WorkingCalendar calendar) {
    return fromTheLast ? rolling(first, done, calendar) : fixed(today, first, done, calendar);
  }

  private Occurrences rolling(EventTime first, List<EventTime> done, WorkingCalendar calendar) {
    EventTime last = done.stream().reduce(first, (a, b) -> b.start().isAfter(a.start()) ? b : a);
    return new Occurrences(
        List.of(), Optional.of(period.from(last, calendar)), times(2).from(last, calendar));
  }

  private Occurrences fixed(
      EventTime today, EventTime first, List<EventTime> done, WorkingCalendar calendar) {
    List<DeadlineCalculation> missed = new ArrayList<>();
    int round = 1;
    EventTime begins = first;
    DeadlineCalculation ends = times(round).from(first, calendar);
    while (ends.isLate(today) && round < maxPeriods()) {
      if (!within(done, begins, ends)) {
        missed.add(ends);
      }
      begins = new OnDate(ends.day().plusDays(1));
      round++;
      ends = times(round).from(first, calendar);
    }
    boolean kept = within(done, begins, ends);
    return new Occurrences(
        missed,
        kept ? Optional.empty() : Optional.of(ends),
        times(round + 1).from(first, calendar));
  }

  private static boolean within(List<EventTime> done, EventTime begins, DeadlineCalculation ends) {
    return done.stream()
        .anyMatch(when -> !when.last().isBefore(begins.start()) && !ends.isLate(when));
  }

  /**
   * Returns the most periods that fit within a limit's maximum, leaving room to calculate two more.
   */
  private int maxPeriods() {
    return Limit.MAX_AMOUNT / count() - 2;
  }

  private int count() {
    if (period instanceof Days days) {
      return days.count();
    }
    return period instanceof Weeks weeks ? weeks.count() : ((Months) period).count();
  }

  /** Multiplies the period in one step, so that the 31st stays the 31st after a shorter month. */
  private Limit times(int rounds) {
    int all = count() * rounds;
    if (period instanceof Days) {
      return new Days(all);
    }
    return period instanceof Weeks ? new Weeks(all) : new Months(all, false);
  }

  /** Describes the recurrence: every 3 months, or every 3 months from when it was last done. */
  public String displayText() {
    String periodText = period.displayText();
    String every = "every " + (periodText.startsWith("1 ") ? periodText.substring(2) : periodText);
    return fromTheLast ? every + " from when it was last done" : every;
  }
}
