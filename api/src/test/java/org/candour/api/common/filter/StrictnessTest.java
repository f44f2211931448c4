package org.candour.api.common.filter;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDate;
import org.candour.engine.validation.Strictness;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StrictnessTest {
  @ParameterizedTest
  @CsvSource({
    "2026-12-18,LENIENT",
    "2026-12-25,LENIENT",
    "2026-12-26,PARTIAL",
    "2026-12-30,STRICT",
    "2026-12-31,FULL"
  })
  void follows_the_version_unless_the_installation_is_strict(LocalDate version, Strictness own) {
    assertThat(CommandOptionsParser.strictness(version, false)).isEqualTo(own);
    assertThat(CommandOptionsParser.strictness(version, true)).isEqualTo(Strictness.FULL);
  }
}
