package org.candour.domain.time;

import static org.candour.domain.time.TimeFixtures.ENGLAND_AND_WALES;
import static org.candour.domain.time.TimeFixtures.at;
import static org.candour.domain.time.TimeFixtures.hours;
import static org.candour.domain.time.TimeFixtures.on;
import static org.candour.domain.time.TimeFixtures.weeks;
import static org.candour.domain.time.TimeFixtures.workingDays;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A window")
class TimeWindowTest {

  private final WindowCalculation window =
      new TimeWindow(workingDays(2), workingDays(5)).from(on("Mon 2 Mar 2026"), ENGLAND_AND_WALES);

  @Test
  void is_open_from_the_first_instant_of_its_first_day_to_the_last_of_its_last() {
    assertFalse(contains(window, at("Tue 3 Mar 2026 23:59")));
    assertTrue(contains(window, at("Wed 4 Mar 2026 0:00")));
    assertTrue(contains(window, at("Mon 9 Mar 2026 23:59")));
    assertFalse(contains(window, at("Tue 10 Mar 2026 0:00")));
  }

  @Test
  void may_open_by_the_hour_and_close_by_the_week() {
    WindowCalculation mixed =
        new TimeWindow(hours(48), weeks(1)).from(at("Mon 2 Mar 2026 10:00"), ENGLAND_AND_WALES);

    assertTrue(mixed.opens().tooEarly(at("Wed 4 Mar 2026 9:59")));
    assertTrue(contains(mixed, at("Wed 4 Mar 2026 10:00")));
    assertTrue(mixed.closes().isLate(on("Tue 10 Mar 2026")));
  }

  @Test
  void may_be_a_single_day() {
    WindowCalculation day =
        new TimeWindow(workingDays(3), workingDays(3))
            .from(on("Mon 2 Mar 2026"), ENGLAND_AND_WALES);

    assertTrue(contains(day, on("Thu 5 Mar 2026")));
  }

  @Test
  void that_closes_before_it_opens_is_refused() {
    assertThrows(
        IllegalArgumentException.class, () -> new TimeWindow(workingDays(13), workingDays(7)));
    assertThrows(
        IllegalArgumentException.class, () -> new TimeWindow(workingDays(8), workingDays(7)));
    assertThrows(IllegalArgumentException.class, () -> new TimeWindow(weeks(8), workingDays(20)));
  }

  @Test
  void is_named_by_both_its_limits() {
    assertEquals(
        "between 7 working days and 3 weeks",
        new TimeWindow(workingDays(7), weeks(3)).displayText());
  }

  private static boolean contains(WindowCalculation window, EventTime when) {
    return !window.opens().tooEarly(when) && !window.closes().isLate(when);
  }
}
