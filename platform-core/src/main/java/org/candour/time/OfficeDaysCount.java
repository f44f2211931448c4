package org.candour.time;

/**
 * A working-day limit set externally, for example by law, so the partnership's office closures
 * still count as working days. Bank holidays do not.
 */
public record OfficeDaysCount(Limit of) implements Limit {
  private static final String SAYS = " (counting days on which the office is closed)";

  public OfficeDaysCount {
    if (!inWorkingDays(of)) {
      throw new IllegalArgumentException("Every day counts in it: " + of.words());
    }
  }

  /** A limit in words without the remark on closed days, wherever that is nested in it. */
  public static String bareWords(Limit limit) {
    return limit.words().replace(SAYS, "");
  }

  /** Returns whether a limit skips non-working days. */
  public static boolean inWorkingDays(Limit limit) {
    return limit instanceof WorkingDays
        || (limit instanceof NotCounting its && its.of() instanceof WorkingDays);
  }

  @Override
  public Reckoning from(When anchor, WorkingCalendar calendar) {
    Reckoning its = of.from(anchor, calendar.withOfficeOpen());
    return new Reckoning(
        anchor,
        this,
        its.day(),
        its.tooLateFrom(),
        its.skipped(),
        its.provisional(),
        its.assumed(),
        calendar);
  }

  @Override
  public String words() {
    return of.words() + SAYS;
  }

  @Override
  public String since(String event) {
    return of.since(event) + SAYS;
  }

  @Override
  public String how(Reckoning reckoning) {
    return of.how(reckoning.by(reckoning.calendar().withOfficeOpen())) + SAYS;
  }

  /** Counts extensions in the same way. */
  @Override
  public Limit more(Limit further) {
    return inWorkingDays(further) ? new OfficeDaysCount(further) : further;
  }

  @Override
  public Limit further() {
    return new OfficeDaysCount(of.further());
  }

  @Override
  public Limit byTheOffice() {
    return of;
  }
}
