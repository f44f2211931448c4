package org.candour.web.cases;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDate;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CaseDatesTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      6 Jan 2027 | 6 Jan
      Target 30 Sep 2026 | Target 30 Sep 2026
      Due 9 November 2026, done 22 December 2026 | Due 9 Nov, done 22 Dec
      Waiting 2 months | Waiting 2 months
      """)
  void a_papers_dates_lose_their_year_on_a_page_only_if_they_are_near(
      String printed, String shown) {
    assertThat(CaseDates.briefIn(printed, LocalDate.of(2027, 1, 9))).isEqualTo(shown);
  }
}
