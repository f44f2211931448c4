package org.candour.domain.time;

import static org.candour.domain.time.TimeFixtures.ENGLAND_AND_WALES;
import static org.candour.domain.time.TimeFixtures.count;
import static org.candour.domain.time.TimeFixtures.day;
import static org.candour.domain.time.TimeFixtures.on;
import static org.candour.domain.time.TimeFixtures.workingDays;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

@DisplayName("Working days")
class WorkingDaysTest {

  @Nested
  @DisplayName("With the day of receipt as day 0")
  class ReceiptIsDay0 {

    @Test
    void run_over_the_end_of_a_year_and_name_each_holiday() {
      assertEquals(
          "14 January 2026: 15 working days after 19 December 2025 (counted as day 0), not counting"
              + " weekends, 25 December 2025 (Christmas Day), 26 December 2025 (Boxing Day) and 1"
              + " January 2026 (New Year's Day)",
          count(workingDays(15), on("Fri 19 Dec 2025")).displayText());
    }

    @Test
    void count_the_day_itself_as_none() {
      DeadlineCalculation sameDay = count(workingDays(0), on("Mon 6 Apr 2026"));

      assertEquals(day("Mon 6 Apr 2026"), sameDay.day());
      assertEquals(
          "6 April 2026: 0 working days after 6 April 2026 (counted as day 0)",
          sameDay.displayText());
    }

    @Test
    void do_not_mention_a_weekend_that_was_not_skipped() {
      assertEquals(
          "5 March 2026: 1 working day after 4 March 2026 (counted as day 0)",
          count(workingDays(1), on("Wed 4 Mar 2026")).displayText());
      assertEquals(
          "9 March 2026: 1 working day after 8 March 2026 (counted as day 0)",
          count(workingDays(1), on("Sun 8 Mar 2026")).displayText());
    }
  }

  @Nested
  @DisplayName("With the day of receipt as day 1")
  class ReceiptIsDay1 {

    @Test
    void begin_on_the_monday_when_received_on_a_saturday() {
      assertEquals(day("Mon 9 Mar 2026"), count(day(1), on("Sat 7 Mar 2026")).day());
      assertEquals(
          "10 March 2026: working day 2, counting 9 March 2026 as day 1 because 7 March 2026 is not"
              + " a working day, not counting weekends",
          count(day(2), on("Sat 7 Mar 2026")).displayText());
    }

    @Test
    void begin_after_easter_when_received_on_good_friday_and_name_both_holidays() {
      DeadlineCalculation first = count(day(1), on("Fri 3 Apr 2026"));

      assertEquals(day("Tue 7 Apr 2026"), first.day());
      assertEquals(
          List.of(
              new SkippedDay(day("Fri 3 Apr 2026"), "Good Friday"),
              new SkippedDay(day("Mon 6 Apr 2026"), "Easter Monday")),
          first.skipped());
    }

    @Test
    void have_no_day_0() {
      assertThrows(IllegalArgumentException.class, () -> day(0));
    }
  }

  @Nested
  @DisplayName("With a partnership's own closure days")
  class WithClosureDays {

    private final WorkingCalendar closed =
        ENGLAND_AND_WALES.withClosures(
            "the partnership",
            4,
            Map.of(
                day("Tue 30 Dec 2025"), "Offices closed",
                day("Sat 27 Dec 2025"), "Offices closed",
                day("Thu 25 Dec 2025"), "Offices closed"));

    @Test
    void skip_them_and_name_them() {
      DeadlineCalculation limit = workingDays(3).from(on("Wed 24 Dec 2025"), closed);

      assertEquals(day("Fri 2 Jan 2026"), limit.day());
      assertEquals(
          "2 January 2026: 3 working days after 24 December 2025 (counted as day 0), not counting"
              + " weekends, 25 December 2025 (Christmas Day), 26 December 2025 (Boxing Day), 30"
              + " December 2025 (Offices closed) and 1 January 2026 (New Year's Day)",
          limit.displayText());
    }

    @Test
    void keep_the_horizon_of_the_bank_holidays_and_carry_the_name_and_version_of_the_calendar() {
      assertEquals(ENGLAND_AND_WALES.knownUntil(), closed.knownUntil());
      assertEquals("the partnership version 4", closed.toString());
    }
  }

  @Nested
  @DisplayName("Counted past the last published bank holiday")
  class PastTheHorizon {

    @Test
    void are_provisional_and_say_why() {
      DeadlineCalculation limit = count(workingDays(5), on("Wed 29 Dec 2027"));

      assertTrue(limit.provisional());
      assertEquals(
          "5 January 2028: 5 working days after 29 December 2027 (counted as day 0), not"
              + " counting weekends. Provisional: bank holidays have only been published up to"
              + " 31 December 2027, so this date may change",
          limit.displayText());
    }

    @Test
    void are_certain_up_to_and_including_the_last_day_published() {
      assertFalse(count(workingDays(2), on("Wed 29 Dec 2027")).provisional());
      assertTrue(count(workingDays(3), on("Wed 29 Dec 2027")).provisional());
      assertTrue(count(day(1), on("Sat 1 Jan 2028")).provisional());
    }

    @Test
    void are_still_calculated_years_beyond_it() {
      assertEquals(day("Tue 2 Jan 2035"), count(workingDays(1), on("Mon 1 Jan 2035")).day());
    }
  }
}
