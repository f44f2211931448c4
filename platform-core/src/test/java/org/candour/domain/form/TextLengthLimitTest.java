package org.candour.domain.form;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Optional;
import org.candour.domain.criteria.Value;
import org.candour.domain.rule.Reason;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

@DisplayName("A field")
class TextLengthLimitTest {
  private static Optional<String> validationError(FieldKind kind, String text) {
    Field field = new Field("name", "Name", Optional.empty(), kind, List.of(), false);
    return field.validate(new Value.Text(text)).map(Reason::message);
  }

  @Nested
  class For_a_short_text {
    private final Optional<String> asks =
        Optional.of("“Name” must be one line of 200 characters or fewer");

    @Test
    void takes_200_characters_and_no_more() {
      assertTrue(validationError(FieldKind.TEXT, "é".repeat(200)).isEmpty());
      assertEquals(asks, validationError(FieldKind.TEXT, "é".repeat(201)));
    }

    @Test
    void accepts_one_line_without_bidirectional_controls() {
      for (String text : List.of("a\nb", "a\rb", "a\tb", "a\u0000b", "a\u2028b", "a\u202Eb")) {
        assertEquals(asks, validationError(FieldKind.TEXT, text), text);
      }
    }
  }

  @Nested
  class For_a_narrative {
    private final Optional<String> asks = Optional.of("“Name” must be 20,000 characters or fewer");

    @Test
    void takes_lines_and_20000_characters() {
      assertTrue(validationError(FieldKind.NARRATIVE, "a\r\n\tb\n" + "x".repeat(19_994)).isEmpty());
      assertEquals(asks, validationError(FieldKind.NARRATIVE, "x".repeat(20_001)));
    }

    @Test
    void rejects_a_nul_character() {
      assertEquals(asks, validationError(FieldKind.NARRATIVE, "a\u0000b"));
    }
  }
}
