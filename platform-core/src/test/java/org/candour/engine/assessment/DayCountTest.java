package org.candour.engine.assessment;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.LocalDate;
import java.util.Map;
import java.util.Optional;
import org.candour.domain.time.CountingConvention;
import org.candour.domain.time.Days;
import org.candour.domain.time.DeadlineCalculation;
import org.candour.domain.time.Hours;
import org.candour.domain.time.Limit;
import org.candour.domain.time.OfficeDaysCount;
import org.candour.domain.time.OnDate;
import org.candour.domain.time.WorkingCalendar;
import org.candour.domain.time.WorkingDays;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("Progress shown as day n of m")
class DayCountTest {
  private static final LocalDate MONDAY = LocalDate.of(2026, 1, 5);
  private static final WorkingCalendar CALENDAR =
      new WorkingCalendar("england-and-wales", 1, Map.of(), LocalDate.of(2028, 12, 31));

  private static Optional<String> on(LocalDate today, Limit limit) {
    DeadlineCalculation deadlineCalculation = limit.from(new OnDate(MONDAY), CALENDAR);
    return Lateness.dayOf(deadlineCalculation, deadlineCalculation.day(), today);
  }

  @Test
  void is_counted_in_the_unit_of_the_limit() {
    Limit fifteen = new WorkingDays(15, CountingConvention.RECEIPT_IS_DAY_0);
    assertEquals(Optional.of("Day 0 of 15 working days"), on(MONDAY, fifteen));
    assertEquals(Optional.of("Day 14 of 15 working days"), on(LocalDate.of(2026, 1, 23), fifteen));
    assertEquals(Optional.of("Day 14 of 15 working days"), on(LocalDate.of(2026, 1, 25), fifteen));
    Limit inclusive = new WorkingDays(15, CountingConvention.RECEIPT_IS_DAY_1);
    assertEquals(Optional.of("Day 1 of 15 working days"), on(MONDAY, inclusive));
    assertEquals(Optional.of("Day 3 of 7 days"), on(MONDAY.plusDays(3), new Days(7)));
  }

  @Test
  void is_absent_after_the_deadline_or_for_a_limit_in_hours() {
    assertEquals(Optional.empty(), on(MONDAY.plusDays(8), new Days(7)));
    assertEquals(Optional.empty(), on(MONDAY, new Hours(24)));
  }

  @Test
  void counts_a_closed_day_only_if_the_limit_does() {
    WorkingCalendar closed =
        CALENDAR.withClosures("ours", 2, Map.of(MONDAY.plusDays(1), "Training"));
    Limit local = new WorkingDays(5, CountingConvention.RECEIPT_IS_DAY_1);
    DeadlineCalculation moved = local.from(new OnDate(MONDAY), closed);
    DeadlineCalculation fixed = new OfficeDaysCount(local).from(new OnDate(MONDAY), closed);
    LocalDate wednesday = MONDAY.plusDays(2);
    assertEquals(
        Optional.of("Day 2 of 5 working days"), Lateness.dayOf(moved, moved.day(), wednesday));
    assertEquals(
        Optional.of("Day 3 of 5 working days"), Lateness.dayOf(fixed, fixed.day(), wednesday));
  }
}
