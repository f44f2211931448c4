package org.candour.form;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.candour.criteria.Value;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("Text input")
class TypedTest {
  @Test
  void has_blanks_around_it_of_whatever_kind() {
    assertEquals("14", Typed.stripped("\u00a0 14\u202f\u200b"));
    assertEquals("a\u00a0b", Typed.stripped("\ta\u00a0b\r\n"));
    assertEquals("", Typed.stripped("\u00a0"));
  }

  @Test
  void counts_a_line_break_once() {
    String lines = "a".repeat(99).concat("\r\n").repeat(200);
    assertEquals(20_000, Typed.length(lines));
    assertTrue(FieldKind.NARRATIVE.takes(new Value.Text(lines)));
    assertFalse(FieldKind.NARRATIVE.takes(new Value.Text(lines + "a")));
  }
}
