package org.candour.engine.progress;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDate;
import java.util.Map;
import java.util.Optional;
import org.candour.domain.time.WorkingCalendar;
import org.junit.jupiter.api.Test;

class FirstLimitTest {
  @Test
  void a_decision_on_the_first_day_of_a_limit_in_months_took_no_days() {
    LocalDate day = LocalDate.of(2026, 3, 2);
    FirstLimit limit =
        new FirstLimit(
            day,
            day.plusMonths(3),
            StatutoryClock.Unit.MONTH,
            3,
            Optional.of(new FirstLimit.Met(day, 1)));

    assertThat(
            limit.usedText(
                day.plusDays(40),
                new WorkingCalendar("england-and-wales", 1, Map.of(), day.plusYears(1))))
        .isEqualTo("0 days");
  }
}
