package org.candour.config.review;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class WordDiffTest {
  @Test
  void a_changed_number_is_followed_only_by_its_unit() {
    assertThat(WordDiff.of("Within 8 weeks of the decision.", "Within 6 weeks of the decision."))
        .isEqualTo("8 → 6 weeks");
    assertThat(WordDiff.of("Within 7 working days of it.", "Within 5 working days of it."))
        .isEqualTo("7 → 5 working days");
  }

  @Test
  void other_changes_to_a_long_text_are_shown_as_the_whole_sentences_that_differ() {
    assertThat(
            WordDiff.of(
                "It is due in June. The Chair can extend it, with a reason. It is recorded.",
                "It is due in June. The Chair can extend it once, by a month, with a reason. It is recorded."))
        .isEqualTo(
            "The Chair can extend it, with a reason → The Chair can extend it once, by a month, with a reason");
  }

  @Test
  void quotationMarksAreNeverDoubled() {
    assertThat(WordDiff.of("It covers", "It covers “Audit”")).isEqualTo("adds “Audit”");
    assertThat(WordDiff.of("It covers “A” and “B”", "It covers"))
        .isEqualTo("removes “‘A’ and ‘B’”");
  }
}
