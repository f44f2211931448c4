package org.candour.application.common.journal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import java.time.format.DateTimeParseException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class InstantParserTest {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "2026-01-14T09:08:07Z",
        "2026-01-14T09:08:07.Z",
        "2026-01-14T09:08:07.5Z",
        "2026-01-14T09:08:07.012Z",
        "2024-02-29T23:59:59.000001Z",
        "1969-12-31T23:59:59.123456789Z",
        "0000-01-01T00:00:00Z",
        "+10000-01-01T00:00:00Z",
        "2016-12-31T23:59:60Z",
        "2026-01-14T24:00:00Z",
        "2026-07-14T09:08:07+01:00"
      })
  void reads_what_the_jdk_reads(String text) {
    assertThat(InstantParser.parse(text)).isEqualTo(Instant.parse(text));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "2026-02-29T09:08:07Z",
        "2026-01-14T09:08Z",
        "2026-01-14 09:08:07Z",
        "2026-01-14T09:08:0:Z",
        "2026-01-14T09:08:07.123",
        "2026-01-14T09:08:07.1234567890Z"
      })
  void rejects_what_the_jdk_rejects(String text) {
    assertThatThrownBy(() -> InstantParser.parse(text)).isInstanceOf(DateTimeParseException.class);
  }
}
