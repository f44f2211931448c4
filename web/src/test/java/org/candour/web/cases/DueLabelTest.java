package org.candour.web.cases;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.time.LocalDate;
import org.candour.domain.time.LondonTime;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("The label of something due by the end of 14 January 2026")
class DueLabelTest {
  private static final Instant END = LondonTime.endOf(LocalDate.of(2026, 1, 14));

  @ParameterizedTest
  @CsvSource({
    "2026-01-05, Due 14 Jan, ''",
    "2026-01-12, Due 14 Jan, ''",
    "2026-01-13, Due tomorrow, soon",
    "2026-01-14, Due today, soon",
    "2026-01-15, 1 day overdue, late",
    "2026-02-14, 31 days overdue, late"
  })
  void gives_the_date_until_it_is_near_and_then_counts_the_days_gone(
      LocalDate today, String text, String urgency) {
    assertThat(DueLabel.of(END, LondonTime.startOf(today).plusSeconds(36_000)))
        .isEqualTo(new DueLabel(text, urgency));
  }

  @Test
  void counts_no_days_when_the_limit_was_earlier_today() {
    Instant noon = END.minusSeconds(43_200);
    assertThat(DueLabel.of(noon, noon.plusSeconds(60))).isEqualTo(DueLabel.late("Overdue"));
  }

  @Test
  void never_calls_a_target_overdue() {
    assertThat(DueLabel.listed(END, false, END)).isEqualTo(DueLabel.attention("1 day past target"));
  }

  @Test
  void says_that_paused_work_is_still_overdue() {
    assertThat(DueLabel.of(END, END).paused()).isEqualTo(DueLabel.late("Paused, 1 day overdue"));
    assertThat(DueLabel.of(END, END.minusSeconds(1)).paused()).isEqualTo(DueLabel.plain("Paused"));
  }
}
