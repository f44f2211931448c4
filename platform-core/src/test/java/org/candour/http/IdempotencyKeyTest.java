package org.candour.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("An idempotency key")
class IdempotencyKeyTest {
  @ParameterizedTest
  @CsvSource({
    "12345678, true",
    "a-key_of.signs!~, true",
    "1234567, false",
    "with a space, false",
    "schlüssel, false"
  })
  void has_at_least_8_plain_characters_and_no_spaces(String text, boolean fits) {
    assertEquals(fits, IdempotencyKey.isValid(text));
  }

  @Test
  void has_at_most_80_characters() {
    assertTrue(IdempotencyKey.isValid("k".repeat(80)));
    assertFalse(IdempotencyKey.isValid("k".repeat(81)));
  }
}
