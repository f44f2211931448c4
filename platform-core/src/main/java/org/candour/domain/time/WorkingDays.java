package org.candour.domain.time;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import org.candour.domain.rule.Sentence;

/**
 * A limit in working days of a partnership's calendar. With {@link
 * CountingConvention#RECEIPT_IS_DAY_0} it ends on the count-th working day after the anchor. With
 * {@link CountingConvention#RECEIPT_IS_DAY_1} the anchor's day, or the next working day, is day 1.
 *
 * <p>Only working-day limits can be provisional, since the others do not depend on the calendar.
 */
public record WorkingDays(int count, CountingConvention counting) implements Limit {

  public WorkingDays {
    LimitAmounts.check(count, counting == CountingConvention.RECEIPT_IS_DAY_1 ? 1 : 0);
  }

  @Override
  public DeadlineCalculation from(EventTime anchor, WorkingCalendar calendar) {
    return inclusive() ? inclusive(anchor, calendar) : elapsed(anchor, calendar);
  }

  private boolean inclusive() {
    return counting == CountingConvention.RECEIPT_IS_DAY_1;
  }

  private DeadlineCalculation elapsed(EventTime anchor, WorkingCalendar calendar) {
    return calculation(anchor, calendar, calendar.after(anchor.day(), count));
  }

  private DeadlineCalculation inclusive(EventTime anchor, WorkingCalendar calendar) {
    LocalDate first = calendar.onOrAfter(anchor.day());
    return calculation(anchor, calendar, calendar.after(first, count - 1));
  }

  private DeadlineCalculation calculation(
      EventTime anchor, WorkingCalendar calendar, LocalDate day) {
    return new DeadlineCalculation(
        anchor,
        this,
        day,
        LondonTime.endOf(day),
        calendar.closedBetween(firstThatMayCount(anchor), day),
        day.isAfter(calendar.knownUntil()),
        false,
        calendar);
  }

  private LocalDate firstThatMayCount(EventTime anchor) {
    return inclusive() ? anchor.day() : anchor.day().plusDays(1);
  }

  @Override
  public String displayText() {
    String amount = LimitAmounts.format(count, "working day");
    return inclusive() ? amount + " (" + counting.displayText() + ")" : amount;
  }

  @Override
  public String since(String event) {
    return inclusive()
        ? "working day " + count + ", where day 1 is: " + event
        : Limit.super.since(event);
  }

  @Override
  public String explain(DeadlineCalculation calculation) {
    return (inclusive() ? explainInclusive(calculation) : explainElapsed(calculation))
        + describeSkipped(calculation);
  }

  private String explainElapsed(DeadlineCalculation calculation) {
    return displayText()
        + " after "
        + LondonTime.format(calculation.anchor().day())
        + " (counted as day 0)";
  }

  private String explainInclusive(DeadlineCalculation calculation) {
    LocalDate receipt = calculation.anchor().day();
    LocalDate first = calculation.calendar().onOrAfter(receipt);
    String day = "working day " + count + ", counting " + LondonTime.format(first) + " as day 1";
    return first.equals(receipt)
        ? day
        : day + " because " + LondonTime.format(receipt) + " is not a working day";
  }

  private String describeSkipped(DeadlineCalculation calculation) {
    return describeSkipped(
        firstThatMayCount(calculation.anchor()), calculation.day(), calculation.skipped());
  }

  /** Describes the days skipped in a range. */
  static String describeSkipped(LocalDate from, LocalDate until, List<SkippedDay> skipped) {
    List<String> left = new ArrayList<>();
    if (WorkingCalendar.weekendBetween(from, until)) {
      left.add("weekends");
    }
    skipped.forEach(skippedDay -> left.add(skippedDay.displayText()));
    return left.isEmpty() ? "" : ", not counting " + Sentence.and(left);
  }

  @Override
  public Limit asExtension() {
    return new WorkingDays(count, CountingConvention.RECEIPT_IS_DAY_0);
  }
}
