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
}
