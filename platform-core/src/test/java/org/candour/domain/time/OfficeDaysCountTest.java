package org.candour.domain.time;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.LocalDate;
import java.util.Map;
import java.util.Optional;
import org.candour.engine.assessment.Lateness;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A statutory limit")
class OfficeDaysCountTest {
  private static final OnDate THURSDAY = new OnDate(LocalDate.of(2026, 12, 17));
  private static final LocalDate CHRISTMAS = LocalDate.of(2026, 12, 25);
  private static final LocalDate TRAINING = LocalDate.of(2026, 12, 21);

  private static final WorkingCalendar BANK_HOLIDAYS =
      new WorkingCalendar(
          "england-and-wales", 1, Map.of(CHRISTMAS, "Christmas Day"), LocalDate.of(2027, 12, 31));

  private static final WorkingCalendar OWN =
      BANK_HOLIDAYS.withClosures(
          "ours", 2, Map.of(TRAINING, "office closed: Training", CHRISTMAS, "office closed: Ours"));

  private static final Limit FIVE = new WorkingDays(5, CountingConvention.RECEIPT_IS_DAY_0);
  private static final Limit BY_LAW = new OfficeDaysCount(FIVE);

  @Test
  void ends_on_the_same_day_whenever_the_office_is_closed() {
    assertEquals(LocalDate.of(2026, 12, 24), BY_LAW.from(THURSDAY, BANK_HOLIDAYS).day());
    assertEquals(LocalDate.of(2026, 12, 24), BY_LAW.from(THURSDAY, OWN).day());
    assertEquals(LocalDate.of(2026, 12, 28), FIVE.from(THURSDAY, OWN).day());
  }

  @Test
  void still_skips_bank_holidays_even_those_that_are_also_closure_days() {
    OnDate friday = new OnDate(LocalDate.of(2026, 12, 18));
    DeadlineCalculation due = BY_LAW.from(friday, OWN);
    assertEquals(LocalDate.of(2026, 12, 28), due.day());
    assertTrue(due.displayText().contains("Christmas Day"), due.displayText());
    assertFalse(due.displayText().contains("Training"), due.displayText());
    assertTrue(
        due.displayText().contains(" (an office closure does not move this date)"),
        due.displayText());
    assertFalse(FIVE.from(friday, OWN).displayText().contains("does not move"));
    assertEquals(
        "5 working days (counting days on which the office is closed)", BY_LAW.displayText());
  }

  @Test
  void is_counted_the_same_way_when_extended_or_ending_at_a_time() {
    DeadlineCalculation longer =
        BY_LAW.from(new OnDate(LocalDate.of(2026, 12, 10)), OWN).extendedBy(FIVE);
    assertEquals(LocalDate.of(2026, 12, 24), longer.day());
    Limit by = new UntilTime(BY_LAW, java.time.LocalTime.NOON);
    assertEquals(LocalDate.of(2026, 12, 24), by.from(THURSDAY, OWN).day());
    assertEquals(LocalDate.of(2026, 12, 28), by.skippingClosures().from(THURSDAY, OWN).day());
  }

  @Test
  void is_counted_back_in_the_same_way() {
    OnDate published = new OnDate(LocalDate.of(2026, 12, 24));
    assertEquals(LocalDate.of(2026, 12, 17), new BackwardLimit(BY_LAW).from(published, OWN).day());
    assertEquals(LocalDate.of(2026, 12, 16), new BackwardLimit(FIVE).from(published, OWN).day());
  }

  @Test
  void is_in_working_days() {
    assertThrows(IllegalArgumentException.class, () -> new OfficeDaysCount(new Weeks(2)));
  }

  @Test
  void counts_a_closed_day_as_a_day_late() {
    assertEquals("1 working day", latenessOnTrainingDay(BY_LAW));
    assertEquals("1 working day", latenessOnTrainingDay(new BackwardLimit(BY_LAW)));
    assertEquals("less than 1 working day", latenessOnTrainingDay(FIVE));
  }

  private static String latenessOnTrainingDay(Limit limit) {
    LocalDate friday = LocalDate.of(2026, 12, 18);
    return new Lateness(Optional.of(limit), LondonTime.endOf(friday), OWN)
        .at(new OnDate(TRAINING))
        .orElseThrow();
  }
}
