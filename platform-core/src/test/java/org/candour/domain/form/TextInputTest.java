package org.candour.domain.form;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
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

  @Test
  void no_control_character_joins_two_words() {
    for (char c = 1; c < 0xA0; c++) {
      if (Character.isISOControl(c) && c != 0x1F) {
        String pasted = "room 1" + c + "5 children";
        for (String text :
            List.of(
                TextInput.multiline(pasted),
                TextInput.singleLine(pasted),
                TextInput.normalise(pasted))) {
          assertThat(text).matches("room 1[ \\n-]5 children");
        }
      }
    }
  }

  @Test
  void line_breaks_are_kept_only_where_a_field_can_have_them() {
    assertThat(TextInput.multiline("a\u000Bb\r\nc\u2028d\te")).isEqualTo("a\nb\nc\nd e");
    assertThat(TextInput.singleLine("a \u000B\r\n b")).isEqualTo("a b");
    assertThat(TextInput.normalise("Ann\u000BLee")).isEqualTo("Ann Lee");
    assertThat(TextInput.normalise("a\u000Bb\r\nc")).isEqualTo("a\nb\nc");
  }

  @Test
  void invisible_marks_are_removed_and_letters_are_kept() {
    assertThat(TextInput.singleLine("\u202AMoham\u00ADmed\u202C Zoë عائشہ"))
        .isEqualTo("Mohammed Zoë عائشہ");
  }
}
