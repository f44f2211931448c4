package org.candour.domain.form;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.candour.domain.criteria.Value;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("Text input")
class TextInputTest {
  @Test
  void is_stripped_of_any_kind_of_surrounding_whitespace() {
    assertEquals("14", TextInput.strip("\u00a0 14\u202f\u200b"));
    assertEquals("a\u00a0b", TextInput.strip("\ta\u00a0b\r\n"));
    assertEquals("", TextInput.strip("\u00a0"));
  }

  @Test
  void counts_a_line_break_once() {
    String lines = "a".repeat(99).concat("\r\n").repeat(200);
    assertEquals(20_000, TextInput.length(lines));
    assertTrue(FieldKind.NARRATIVE.takes(new Value.Text(lines)));
    assertFalse(FieldKind.NARRATIVE.takes(new Value.Text(lines + "a")));
  }
}
