package org.candour.domain.time;

import static org.candour.domain.time.TimeFixtures.ENGLAND_AND_WALES;
import static org.candour.domain.time.TimeFixtures.at;
import static org.candour.domain.time.TimeFixtures.day;
import static org.candour.domain.time.TimeFixtures.hours;
import static org.candour.domain.time.TimeFixtures.months;
import static org.candour.domain.time.TimeFixtures.on;
import static org.candour.domain.time.TimeFixtures.workingDays;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.LocalDate;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A minimum gap between two events")
class MinimumGapTest {

  @Test
  void in_hours_is_checked_to_the_exact_time() {
    MinimumGap rule = new MinimumGap(hours(48));
    AtInstant sent = at("Mon 2 Mar 2026 10:00");

    assertTrue(tooSoon(rule, sent, at("Wed 4 Mar 2026 9:59")));
    assertFalse(tooSoon(rule, sent, at("Wed 4 Mar 2026 10:00")));
    assertEquals(day("Wed 4 Mar 2026"), rule.earliest(sent, ENGLAND_AND_WALES));
  }

  @Test
  void of_zero_allows_the_same_day() {
    LocalDate meeting = day("Wed 4 Mar 2026");

    assertEquals(meeting, new MinimumGap(workingDays(0)).latestFirst(meeting, ENGLAND_AND_WALES));
  }

  @Test
  void the_last_day_for_the_first_event_is_in_time_and_the_day_after_it_is_not() {
    Random random = new Random(20_260_323);
    for (int round = 0; round < 500; round++) {
      int amount = random.nextInt(60);
      Limit gap = List.of(workingDays(amount), months(amount % 9)).get(random.nextInt(2));
      LocalDate second = day("Wed 1 Jan 2025").plusDays(random.nextInt(1000));
      MinimumGap rule = new MinimumGap(gap);

      LocalDate first = rule.latestFirst(second, ENGLAND_AND_WALES);

      String context = gap.displayText() + " before " + second;
      assertFalse(tooSoon(rule, new OnDate(first), new OnDate(second)), context);
      assertTrue(tooSoon(rule, new OnDate(first.plusDays(1)), new OnDate(second)), context);
    }
  }

  @Test
  void a_first_event_at_the_weekend_counts_like_one_on_the_friday() {
    MinimumGap rule = new MinimumGap(workingDays(7));

    assertEquals(
        rule.earliest(on("Fri 20 Mar 2026"), ENGLAND_AND_WALES),
        rule.earliest(on("Sun 22 Mar 2026"), ENGLAND_AND_WALES));
  }

  private static boolean tooSoon(MinimumGap rule, EventTime first, EventTime second) {
    return rule.gap().from(first, ENGLAND_AND_WALES).tooEarly(second);
  }
}
