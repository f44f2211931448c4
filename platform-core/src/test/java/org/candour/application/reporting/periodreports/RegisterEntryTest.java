package org.candour.application.reporting.periodreports;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RegisterEntryTest {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "2027 to 2028",
        "2027/28",
        "27-28",
        "FY2027–28",
        "2027",
        "1 April 2027 to 31 March 2028"
      })
  void reads_a_year(String text) {
    assertThat(RegisterEntry.firstYear(text)).contains(2027);
  }

  @ParameterizedTest
  @ValueSource(strings = {"Next year", "2027 to 2030", "Halve waiting times by 2027"})
  void does_not_guess_a_year(String text) {
    assertThat(RegisterEntry.firstYear(text)).isEmpty();
  }
}
