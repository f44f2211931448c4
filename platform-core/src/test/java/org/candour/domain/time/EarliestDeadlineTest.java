package org.candour.domain.time;

import static org.candour.domain.time.TimeFixtures.at;
import static org.candour.domain.time.TimeFixtures.count;
import static org.candour.domain.time.TimeFixtures.days;
import static org.candour.domain.time.TimeFixtures.hours;
import static org.candour.domain.time.TimeFixtures.on;
import static org.candour.domain.time.TimeFixtures.workingDays;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The earliest of several limits")
class EarliestDeadlineTest {

  private final DeadlineCalculation tuesday = count(workingDays(1), on("Mon 2 Mar 2026"));
  private final DeadlineCalculation sameTuesday = count(days(1), on("Mon 2 Mar 2026"));
  private final DeadlineCalculation tuesdayNoon = count(hours(24), at("Mon 2 Mar 2026 12:00"));

  @Test
  void governs_by_the_moment_and_not_only_by_the_day() {
    assertEquals(tuesdayNoon, new EarliestDeadline(List.of(tuesday, tuesdayNoon)).governing());
  }

  @Test
  void of_two_that_end_together_is_the_one_named_first() {
    assertEquals(tuesday, new EarliestDeadline(List.of(tuesday, sameTuesday)).governing());
    assertEquals(sameTuesday, new EarliestDeadline(List.of(sameTuesday, tuesday)).governing());
  }

  @Test
  void of_none_is_refused() {
    assertThrows(IllegalArgumentException.class, () -> new EarliestDeadline(List.of()));
  }
}
