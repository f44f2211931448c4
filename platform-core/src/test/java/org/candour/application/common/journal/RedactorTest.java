package org.candour.application.common.journal;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.candour.domain.criteria.Value;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("Redacting a draft")
class RedactorTest {
  private static Redactor erasing(String... texts) {
    return new Redactor(
        Stream.of(texts).<Value>map(Value.Text::new).toList(), UnaryOperator.identity());
  }

  @Test
  void replaces_whole_words_in_any_case() {
    assertThat(erasing("Zoë Quill").redact("ZOË QUILL’s aunt is Zoë Quillon."))
        .isEqualTo(Redactor.MARKER + "’s aunt is Zoë Quillon.");
  }

  @Test
  void leaves_short_answers_and_earlier_markers_alone() {
    String draft = "None. " + Redactor.MARKER;
    assertThat(erasing("None", "business").redact(draft)).isEqualTo(draft);
  }

  @Test
  void finds_the_longest_narrative_with_either_line_ending() {
    String narrative = "One (line).\n".repeat(1600).strip();
    assertThat(erasing(narrative).redact(narrative.replace("\n", "\r\n")))
        .isEqualTo(Redactor.MARKER);
  }

  @Test
  void reaches_the_cells_of_a_chronology() {
    Value chronology = new Value.Rows(List.of(Map.of("what", new Value.Text("Saw Ida Quill"))));
    assertThat(erasing("Ida Quill").redact(chronology))
        .isEqualTo(
            new Value.Rows(List.of(Map.of("what", new Value.Text("Saw " + Redactor.MARKER)))));
  }
}
