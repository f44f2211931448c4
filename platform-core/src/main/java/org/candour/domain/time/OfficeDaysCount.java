package org.candour.domain.time;

/**
 * A working-day limit set externally, for example by law, so the partnership's office closures
 * still count as working days. Bank holidays do not.
 */
public record OfficeDaysCount(Limit of) implements Limit {
  private static final String SUFFIX = " (counting days on which the office is closed)";

  public OfficeDaysCount {
    if (!inWorkingDays(of)) {
      throw new IllegalArgumentException("Every day counts in it: " + of.displayText());
    }
  }

  /** A limit in words without the remark on closed days, wherever that is nested in it. */
  public static String bareWords(Limit limit) {
    return limit.displayText().replace(SUFFIX, "");
  }

  /** Returns whether a limit skips non-working days. */
  public static boolean inWorkingDays(Limit limit) {
    return limit instanceof WorkingDays
        || (limit instanceof LimitExcludingMonths limitExcludingMonths
            && limitExcludingMonths.of() instanceof WorkingDays);
  }

  @Override
  public DeadlineCalculation from(EventTime anchor, WorkingCalendar calendar) {
    DeadlineCalculation deadlineCalculation = of.from(anchor, calendar.withOfficeOpen());
    return new DeadlineCalculation(
        anchor,
        this,
        deadlineCalculation.day(),
        deadlineCalculation.tooLateFrom(),
        deadlineCalculation.skipped(),
        deadlineCalculation.provisional(),
        deadlineCalculation.assumed(),
        calendar);
  }

  @Override
  public String displayText() {
    return of.displayText() + SUFFIX;
  }

  @Override
  public String since(String event) {
    return of.since(event) + SUFFIX;
  }

  @Override
  public String explain(DeadlineCalculation calculation) {
    return of.explain(calculation.withCalendar(calculation.calendar().withOfficeOpen()))
        + " (an office closure does not move this date)";
  }

  /** Counts extensions in the same way. */
  @Override
  public Limit more(Limit further) {
    return inWorkingDays(further) ? new OfficeDaysCount(further) : further;
  }

  @Override
  public Limit asExtension() {
    return new OfficeDaysCount(of.asExtension());
  }

  @Override
  public Limit skippingClosures() {
    return of;
  }
}
