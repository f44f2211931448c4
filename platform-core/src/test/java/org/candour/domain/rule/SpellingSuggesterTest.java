package org.candour.domain.rule;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("A spelling suggestion")
class SpellingSuggesterTest {
  private static final List<String> KNOWN =
      List.of("after", "by", "for", "must meet", "no-conflict", "notice", "police", "step");

  @ParameterizedTest
  @CsvSource({
    "stp, step",
    "setp, step",
    "stem, step",
    "fro, for",
    "Police, police",
    "polise, police",
    "plocie, police",
    "must-meat, must meet",
    "noconflit, no-conflict",
    "notices, notice"
  })
  void is_the_known_one_with_a_letter_or_two_wrong(String typed, String meant) {
    assertEquals(Optional.of(meant), SpellingSuggester.closest(typed, KNOWN));
  }

  @ParameterizedTest
  @CsvSource({"no", "bar", "stuff", "polar", "rapid", "'—'"})
  void is_not_an_unrelated_short_word(String typed) {
    assertEquals(Optional.empty(), SpellingSuggester.didYouMean(typed, KNOWN));
  }

  @Test
  void breaks_ties_alphabetically() {
    assertEquals(
        Optional.of("Did you mean “seat”?"),
        SpellingSuggester.didYouMean("sext", List.of("sent", "seat")));
  }

  @Test
  void is_skipped_when_the_search_would_be_slow() {
    String much = "x".repeat(1_000_000);
    assertEquals(Optional.empty(), SpellingSuggester.closest(much, List.of(much + "y", "step")));
    assertEquals(
        List.of("step", "steps"),
        SpellingSuggester.rankByDistance("step", List.of("steps", "step")));
  }
}
