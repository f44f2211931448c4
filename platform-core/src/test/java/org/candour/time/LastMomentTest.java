package org.candour.time;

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
        new Including(new Months(1, false)).from(new On(TUESDAY), CALENDAR).day());
    assertEquals(
        LocalDate.of(2026, 3, 16),
        new Including(new WorkingDays(5, Counting.RECEIPT_IS_DAY_0))
            .from(new On(TUESDAY), CALENDAR)
            .day());
  }

  @Test
  void noon_is_in_time_and_a_moment_later_is_late_in_summer_too() {
    Reckoning noon = new UntilTime(new Days(30), LocalTime.NOON).from(new On(TUESDAY), CALENDAR);
    assertEquals("9 April 2026 at midday", noon.date());
    assertFalse(noon.late(new At(noon.lastMoment())));
    assertTrue(noon.late(new At(noon.tooLateFrom())));
  }

  @Test
  void days_of_the_week_and_days_off_are_barred_until_the_next_that_is_free() {
    Barred fridays = new Barred.OfTheWeek(Set.of(DayOfWeek.FRIDAY), CALENDAR);
    assertEquals(LocalDate.of(2026, 3, 14), fridays.free(LocalDate.of(2026, 3, 13)));
    Barred off = new Barred.OfTheWeek(Set.of(), CALENDAR);
    assertEquals(LocalDate.of(2026, 4, 6), off.free(LocalDate.of(2026, 4, 3)));
    assertFalse(off.holds(TUESDAY));
  }

  @Test
  void the_days_round_an_anniversary_are_barred_each_year_and_not_before_the_event() {
    Barred near = new Barred.Yearly(new Days(3), new On(LocalDate.of(2026, 1, 1)), CALENDAR);
    assertTrue(near.holds(LocalDate.of(2027, 12, 30)));
    assertTrue(near.holds(LocalDate.of(2028, 1, 4)));
    assertFalse(near.holds(LocalDate.of(2028, 1, 5)));
    assertFalse(near.holds(LocalDate.of(2025, 1, 1)));
  }
}
