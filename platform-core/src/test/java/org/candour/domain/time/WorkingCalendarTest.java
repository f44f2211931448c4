package org.candour.domain.time;

import static org.candour.domain.time.TimeFixtures.day;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A working calendar")
class WorkingCalendarTest {

  private final WorkingCalendar calendar =
      new WorkingCalendar(
          "a partnership",
          1,
          Map.of(
              day("Thu 31 Dec 2026"), "Offices closed",
              day("Sun 27 Dec 2026"), "Offices closed",
              day("Fri 25 Dec 2026"), "Christmas Day"),
          day("Thu 31 Dec 2026"));

  @Test
  void keeps_its_closures_in_order_and_drops_those_that_close_nothing() {
    assertEquals(
        List.of(day("Fri 25 Dec 2026"), day("Thu 31 Dec 2026")),
        List.copyOf(calendar.closures().keySet()));
  }

  @Test
  void cannot_be_changed() {
    Map<LocalDate, String> closures = calendar.closures();
    LocalDate newYear = day("Fri 1 Jan 2027");

    assertThrows(UnsupportedOperationException.class, () -> closures.put(newYear, "New Year"));
  }

  @Test
  void lists_the_closures_between_two_days() {
    LocalDate christmas = day("Fri 25 Dec 2026");
    LocalDate lastDay = day("Thu 31 Dec 2026");

    assertEquals(
        List.of(new SkippedDay(christmas, "Christmas Day")),
        calendar.closedBetween(christmas, lastDay));
    assertEquals(List.of(), calendar.closedBetween(lastDay, christmas));
    assertEquals(List.of(), calendar.closedBetween(lastDay, lastDay));
  }
}
