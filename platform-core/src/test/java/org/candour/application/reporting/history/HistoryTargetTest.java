package org.candour.application.reporting.history;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("The key that matches imported references")
class HistoryTargetTest {
  @ParameterizedTest
  @CsvSource({
    "SAR007, sar 7",
    "' (SAR) / 07. ', sar 7",
    "RR-2020-010a, rr 2020 10 a",
    "000, 0",
    "A00B100, a 0 b 100",
    "ＳＡＲ０１, sar 1",
    "Zoë02, zoë 2",
    "𠮷01, 𠮷 1",
    "〇, 〇",
    "--, ''"
  })
  void ignores_case_spacing_punctuation_and_leading_zeros(String reference, String key) {
    assertThat(HistoryTarget.key(reference)).isEqualTo(key);
  }
}
