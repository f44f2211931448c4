package org.candour.web.common.savedforms;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertThrows;

import jakarta.ws.rs.ClientErrorException;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The lists in a form")
class FormBodyFilterTest {
  private static byte[] ticks(int count) {
    return String.join("&", Collections.nCopies(count, "add=1")).getBytes(StandardCharsets.UTF_8);
  }

  @Test
  void have_a_limit() {
    assertDoesNotThrow(() -> FormBodyFilter.requireFewEnoughFields(ticks(20_000)));
    assertThrows(
        ClientErrorException.class, () -> FormBodyFilter.requireFewEnoughFields(ticks(20_001)));
  }
}
