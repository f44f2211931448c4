package org.candour.domain.body.frequency;

import java.time.LocalDate;
import java.util.List;
import org.candour.domain.time.WorkingCalendar;

/**
 * How often something is required outside any single review, such as a body's meetings or a
 * recurring duty. Dates are in London time.
 */
public sealed interface Frequency
    permits CalendarPeriodFrequency,
        RollingPeriodFrequency,
        InMonths,
        FixedInterval,
        WhileLive,
        AfterOccasion {
  /**
   * Returns the required occurrences and their status as of a day, oldest first.
   *
   * @param occurrences the actual occurrences; those after the day count as scheduled
   */
  List<ExpectedOccurrence> on(LocalDate day, Occurrences occurrences, WorkingCalendar calendar);

  /** Describes the frequency, such as "at least 4 times in each year". */
  String displayText();

  /**
   * Returns the start of the first whole period on or after a day. Only calendar periods can be
   * partly over.
   */
  default LocalDate firstWholePeriod(LocalDate day) {
    return day;
  }

  /** Returns the days on which the completed occurrences count. */
  default List<LocalDate> countedDays(Occurrences occurrences, LocalDate day) {
    return occurrences.done(day);
  }
}
