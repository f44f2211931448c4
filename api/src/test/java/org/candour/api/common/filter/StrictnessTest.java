package org.candour.api.common.filter;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDate;
import org.candour.engine.validation.Strictness;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

class StrictnessTest {
  @ParameterizedTest
  @CsvSource({
    "2026-12-18,LENIENT,STRICT",
    "2026-12-25,LENIENT,STRICT",
    "2026-12-26,PARTIAL,STRICT",
    "2026-12-30,STRICT,STRICT",
    "2026-12-31,RELEASE_1_1,RELEASE_1_1",
    "2027-01-02,RELEASE_1_2,RELEASE_1_2",
    "2027-01-04,FULL,FULL"
  })
  void follows_the_version_and_a_strict_installation_adds_only_what_release_1_0_required(
      LocalDate version, Strictness own, Strictness onStrictInstallation) {
    assertThat(CommandOptionsParser.strictness(version, false)).isEqualTo(own);
    assertThat(CommandOptionsParser.strictness(version, true)).isEqualTo(onStrictInstallation);
  }

  @ParameterizedTest
  @MethodSource("org.candour.api.ReleasedOpenApiSpecTest#releases")
  void keeps_the_newest_requirements_from_a_released_version(LocalDate version) {
    assertThat(CommandOptionsParser.strictness(version, true)).isNotEqualTo(Strictness.FULL);
  }
}
