package org.candour.time;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.LocalDate;
import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A statutory limit")
class OfficeDaysCountTest {
  private static final On THURSDAY = new On(LocalDate.of(2026, 12, 17));
  private static final LocalDate CHRISTMAS = LocalDate.of(2026, 12, 25);
  private static final LocalDate TRAINING = LocalDate.of(2026, 12, 21);

  private static final WorkingCalendar BANK_HOLIDAYS =
      new WorkingCalendar(
          "england-and-wales", 1, Map.of(CHRISTMAS, "Christmas Day"), LocalDate.of(2027, 12, 31));

  private static final WorkingCalendar OWN =
      BANK_HOLIDAYS.alsoClosed(
          "ours", 2, Map.of(TRAINING, "office closed: Training", CHRISTMAS, "office closed: Ours"));

  private static final Limit FIVE = new WorkingDays(5, Counting.RECEIPT_IS_DAY_0);
  private static final Limit BY_LAW = new OfficeDaysCount(FIVE);

  @Test
  void ends_on_the_same_day_whenever_the_office_is_closed() {
    assertEquals(LocalDate.of(2026, 12, 24), BY_LAW.from(THURSDAY, BANK_HOLIDAYS).day());
    assertEquals(LocalDate.of(2026, 12, 24), BY_LAW.from(THURSDAY, OWN).day());
    assertEquals(LocalDate.of(2026, 12, 28), FIVE.from(THURSDAY, OWN).day());
  }

  @Test
  void still_passes_over_bank_holidays_also_those_on_which_the_office_says_that_it_is_closed() {
    On friday = new On(LocalDate.of(2026, 12, 18));
    Reckoning due = BY_LAW.from(friday, OWN);
    assertEquals(LocalDate.of(2026, 12, 28), due.day());
    assertTrue(due.words().contains("Christmas Day"), due.words());
    assertFalse(due.words().contains("Training"), due.words());
    assertTrue(due.words().contains("counting days on which the office is closed"), due.words());
  }

  @Test
  void goes_on_so_when_it_is_extended_or_ends_at_a_time() {
    Reckoning longer = BY_LAW.from(new On(LocalDate.of(2026, 12, 10)), OWN).extendedBy(FIVE);
    assertEquals(LocalDate.of(2026, 12, 24), longer.day());
    Limit by = new UntilTime(BY_LAW, java.time.LocalTime.NOON);
    assertEquals(LocalDate.of(2026, 12, 24), by.from(THURSDAY, OWN).day());
    assertEquals(LocalDate.of(2026, 12, 28), by.byTheOffice().from(THURSDAY, OWN).day());
  }

  @Test
  void is_counted_back_in_the_same_way() {
    On published = new On(LocalDate.of(2026, 12, 24));
    assertEquals(LocalDate.of(2026, 12, 17), new Before(BY_LAW).from(published, OWN).day());
    assertEquals(LocalDate.of(2026, 12, 16), new Before(FIVE).from(published, OWN).day());
  }

  @Test
  void is_in_working_days() {
    assertThrows(IllegalArgumentException.class, () -> new OfficeDaysCount(new Weeks(2)));
  }
}
