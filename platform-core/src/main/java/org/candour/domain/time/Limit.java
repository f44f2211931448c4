package org.candour.domain.time;

/**
 * A length of time that a rule allows or requires, in hours, working days, days, weeks or months.
 * It is counted from the actual event, unless the rule specifies a planned date.
 */
public sealed interface Limit
    permits Hours,
        WorkingDays,
        Days,
        Weeks,
        Months,
        LimitExcludingMonths,
        OfficeDaysCount,
        BackwardLimit,
        InclusiveLimit,
        UntilTime {

  /** The maximum count of any unit. */
  int MAX_AMOUNT = 10_000;

  /** Calculates the deadline from an anchor, using a working calendar. */
  DeadlineCalculation from(EventTime anchor, WorkingCalendar calendar);

  /** Describes the amount: 15 working days. */
  String displayText();

  /** Explains how a deadline was calculated: 6 months after 31 August 2026. */
  default String explain(DeadlineCalculation calculation) {
    return displayText() + " after " + LondonTime.format(calculation.anchor().day());
  }

  /** Describes the amount relative to an event: 6 months after the referral. */
  default String since(String event) {
    return displayText() + " after " + event;
  }

  /** Returns whether it ends at a time of day rather than at the end of a day. */
  default boolean endsAtExactTime() {
    return false;
  }

  /**
   * Returns this limit for use as an extension. The starting day has already been counted, and
   * counting it again would make the extension a day short.
   */
  default Limit asExtension() {
    return this;
  }

  /** Adapts an extension to count days in the same way as this limit. */
  default Limit more(Limit further) {
    return further;
  }

  /** Returns the equivalent limit in which office closures do not count as working days. */
  default Limit skippingClosures() {
    return this;
  }
}
