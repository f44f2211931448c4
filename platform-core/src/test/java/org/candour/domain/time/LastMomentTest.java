package org.candour.domain.time;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.DayOfWeek;
import java.time.LocalDate;
import java.time.LocalTime;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The day and time at which a limit ends, and blackout days")
class LastMomentTest {
  private static final LocalDate TUESDAY = LocalDate.of(2026, 3, 10);
  private static final WorkingCalendar CALENDAR =
      new WorkingCalendar(
          "Northshire", 1, Map.of(LocalDate.of(2026, 4, 3), "Good Friday"), LocalDate.MAX);

  @Test
  void a_month_from_and_including_a_day_ends_on_the_day_before_its_date() {
    assertEquals(
        LocalDate.of(2026, 4, 9),
        new InclusiveLimit(new Months(1, false)).from(new OnDate(TUESDAY), CALENDAR).day());
    assertEquals(
        LocalDate.of(2026, 3, 16),
        new InclusiveLimit(new WorkingDays(5, CountingConvention.RECEIPT_IS_DAY_0))
            .from(new OnDate(TUESDAY), CALENDAR)
            .day());
  }

  @Test
  void noon_is_in_time_and_a_moment_later_is_late_in_summer_too() {
    DeadlineCalculation noon =
        new UntilTime(new Days(30), LocalTime.NOON).from(new OnDate(TUESDAY), CALENDAR);
    assertEquals("9 April 2026 at midday", noon.date());
    assertFalse(noon.isLate(new AtInstant(noon.lastMoment())));
    assertTrue(noon.isLate(new AtInstant(noon.tooLateFrom())));
  }

  @Test
  void days_of_the_week_and_days_off_are_barred_until_the_next_that_is_free() {
    BlackoutDays fridays = new BlackoutDays.OfTheWeek(Set.of(DayOfWeek.FRIDAY), CALENDAR);
    assertEquals(LocalDate.of(2026, 3, 14), fridays.firstAllowedFrom(LocalDate.of(2026, 3, 13)));
    BlackoutDays off = new BlackoutDays.OfTheWeek(Set.of(), CALENDAR);
    assertEquals(LocalDate.of(2026, 4, 6), off.firstAllowedFrom(LocalDate.of(2026, 4, 3)));
    assertFalse(off.holds(TUESDAY));
  }

  @Test
  void the_days_round_an_anniversary_are_barred_each_year_and_not_before_the_event() {
    BlackoutDays near =
        new BlackoutDays.Yearly(new Days(3), new OnDate(LocalDate.of(2026, 1, 1)), CALENDAR);
    assertTrue(near.holds(LocalDate.of(2027, 12, 30)));
    assertTrue(near.holds(LocalDate.of(2028, 1, 4)));
    assertFalse(near.holds(LocalDate.of(2028, 1, 5)));
    assertFalse(near.holds(LocalDate.of(2025, 1, 1)));
  }
}
