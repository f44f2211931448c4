package org.candour.domain.time;

import static org.candour.domain.time.TimeFixtures.at;
import static org.candour.domain.time.TimeFixtures.count;
import static org.candour.domain.time.TimeFixtures.day;
import static org.candour.domain.time.TimeFixtures.days;
import static org.candour.domain.time.TimeFixtures.hours;
import static org.candour.domain.time.TimeFixtures.months;
import static org.candour.domain.time.TimeFixtures.on;
import static org.candour.domain.time.TimeFixtures.workingDays;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("An extension")
class ExtensionTest {

  @Test
  void over_a_second_holiday_does_not_come_out_a_day_short() {
    DeadlineCalculation first = count(workingDays(15), on("Mon 23 Mar 2026"));
    DeadlineCalculation extended = first.extendedBy(workingDays(15));

    assertEquals(day("Wed 15 Apr 2026"), first.day());
    assertEquals(day("Thu 7 May 2026"), extended.day());
    assertEquals(count(workingDays(30), on("Mon 23 Mar 2026")).day(), extended.day());
    assertEquals(
        "7 May 2026: 15 working days after 15 April 2026 (counted as day 0), not counting weekends"
            + " and 4 May 2026 (Early May bank holiday)",
        extended.displayText());
  }

  @Test
  void of_hours_continues_from_the_exact_time() {
    DeadlineCalculation extended =
        count(hours(24), at("Fri 6 Mar 2026 16:00")).extendedBy(hours(12));

    assertEquals(at("Sun 8 Mar 2026 4:00").instant(), extended.lastMoment());
  }

  @Test
  void of_hours_by_days_runs_to_the_end_of_a_day() {
    DeadlineCalculation extended = count(hours(24), at("Fri 6 Mar 2026 16:00")).extendedBy(days(2));

    assertEquals(at("Tue 10 Mar 2026 0:00").instant(), extended.tooLateFrom());
  }

  @Test
  void of_a_provisional_date_is_provisional_in_any_unit() {
    DeadlineCalculation provisional = count(workingDays(5), on("Wed 29 Dec 2027"));

    assertTrue(provisional.extendedBy(months(1)).provisional());
    assertFalse(count(months(1), on("Wed 29 Dec 2027")).extendedBy(days(1)).provisional());
    assertTrue(count(months(1), on("Wed 29 Dec 2027")).extendedBy(workingDays(1)).provisional());
  }

  @Test
  void of_an_assumed_moment_stays_assumed() {
    assertTrue(count(hours(24), on("Fri 6 Mar 2026")).extendedBy(days(1)).assumed());
    assertFalse(count(days(1), on("Fri 6 Mar 2026")).extendedBy(days(1)).assumed());
  }
}
