package org.candour.rule;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("A spelling suggestion")
class NearestTest {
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
  void is_the_known_one_with_a_letter_or_two_wrong(String said, String meant) {
    assertEquals(Optional.of(meant), Nearest.to(said, KNOWN));
  }

  @ParameterizedTest
  @CsvSource({"no", "bar", "stuff", "polar", "rapid", "'—'"})
  void is_no_other_word_that_happens_to_be_as_short(String said) {
    assertEquals(Optional.empty(), Nearest.question(said, KNOWN));
  }

  @Test
  void is_the_first_by_the_alphabet_of_two_that_are_as_near() {
    assertEquals(
        Optional.of("Did you mean “seat”?"), Nearest.question("sext", List.of("sent", "seat")));
  }

  @Test
  void is_not_looked_for_where_that_would_take_long() {
    String much = "x".repeat(1_000_000);
    assertEquals(Optional.empty(), Nearest.to(much, List.of(much + "y", "step")));
    assertEquals(List.of("step", "steps"), Nearest.first("step", List.of("steps", "step")));
  }
}
