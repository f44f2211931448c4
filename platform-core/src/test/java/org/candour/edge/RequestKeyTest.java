package org.candour.edge;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("An idempotency key")
class RequestKeyTest {
  @ParameterizedTest
  @CsvSource({
    "12345678, true",
    "a-key_of.signs!~, true",
    "1234567, false",
    "with a space, false",
    "schlüssel, false"
  })
  void has_plain_signs_without_spaces_8_at_least(String text, boolean fits) {
    assertEquals(fits, RequestKey.fits(text));
  }

  @Test
  void has_80_signs_at_most() {
    assertTrue(RequestKey.fits("k".repeat(80)));
    assertFalse(RequestKey.fits("k".repeat(81)));
  }
}
