package org.candour.application.assurance.learning;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class SimilarWordingTest {
  private final SimilarWording search =
      new SimilarWording(
          List.of(
              "Agencies should have been told.",
              "Patients were discharged without an assessment.",
              "Agencies did not assess risk before discharge from hospital.",
              "Agencies assessed the home."));

  @Test
  void finds_other_forms_of_a_word_and_ranks_by_what_is_shared() {
    String query = "Hospitals are discharging people with no risk assessments";
    assertThat(search.rank(query)).containsExactly(2, 1);
    assertThat(search.sharedWords(query, 2))
        .containsExactly("assess", "risk", "discharge", "hospital");
  }

  @Test
  void ignores_common_words_and_query_syntax() {
    assertThat(search.rank("should have been")).isEmpty();
    assertThat(search.rank("text:* OR (home")).containsExactly(3);
    assertThat(new SimilarWording(List.of()).rank("home")).isEmpty();
  }

  @Test
  void the_marker_of_an_erasure_is_not_shared_wording() {
    SimilarWording redacted = new SimilarWording(List.of("[erased by the business unit] fell."));
    assertThat(redacted.rank("business unit")).isEmpty();
    assertThat(redacted.sharedWords("[erased by the business unit] fell ill", 0))
        .containsExactly("fell");
  }

  @Test
  void takes_a_query_of_any_length() {
    assertThat(
            search.rank(
                "risk hospital "
                    + IntStream.range(0, 3_000)
                        .mapToObj(i -> "word" + i)
                        .collect(Collectors.joining(" "))))
        .containsExactly(2);
  }
}
