package org.candour.engine.protections;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("An edit of text that was shown with words withheld")
class MaskedEditTest {
  private static final String FEARS = "Ms Oke said that she fears the father";
  private static final String SOURCE = "A neighbour is our source, they say";
  private static final String STORED = "We met twice. %s. Nobody came. %s. The case closed.";
  private static final RestrictedWords WORDS =
      RestrictedWords.union(
          Stream.of(
              RestrictedWords.of("She fears the father. A neighbour is our source.", List.of()),
              RestrictedWords.ofAddress("3 Quince Lane, Oakby")));

  private static Optional<String> saved(String typed, String stored) {
    return new MaskedEdit(WORDS, WORDS)
        .restore(List.of(typed.replace("*", RestrictedWords.MARKER)), List.of(stored))
        .map(texts -> texts.get(0));
  }

  private static Optional<String> saved(String typed) {
    return saved(typed, STORED.formatted(FEARS, SOURCE));
  }

  @Test
  void keeps_the_words_behind_markers_that_stay_or_move() {
    assertThat(saved("First. *. Second. *."))
        .contains("First. " + FEARS + ". Second. " + SOURCE + ".");
    assertThat(saved("*. The case closed. We met twice. *."))
        .contains(SOURCE + ". The case closed. We met twice. " + FEARS + ".");
  }

  @Test
  void drops_the_words_behind_a_deleted_marker() {
    assertThat(saved("*. The case closed.")).contains(SOURCE + ". The case closed.");
    assertThat(saved("All new.")).contains("All new.");
  }

  @Test
  void keeps_a_marker_that_stands_for_nothing_here() {
    assertThat(saved("See *.", "Plain.")).contains("See " + RestrictedWords.MARKER + ".");
  }

  @Test
  void is_refused_if_it_is_unclear_which_marker_stayed() {
    assertThat(saved("All new. *.")).isEmpty();
  }

  @Test
  void is_refused_if_it_would_uncover_the_words() {
    assertThat(saved("We met twice. *x. Nobody came.")).isEmpty();
    assertThat(saved("* is the nearest town.", "At 3 Quince Lane, and Oakby is the nearest town."))
        .isEmpty();
  }
}
