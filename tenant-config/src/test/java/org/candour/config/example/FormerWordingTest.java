package org.candour.config.example;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.candour.config.example.FormerWording.Rewording;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("An example that quotes a message")
class FormerWordingTest {
  private static final String MESSAGE =
      "Not quorate: 2 of 3 required representatives are present. There is no representative from"
          + " the police. Add the missing members or rebook the meeting.";

  @ParameterizedTest
  @ValueSource(
      strings = {
        "no representative from the police",
        "no one from",
        "To become quorate you need a representative from the police. Add the missing members",
        "no one from the police",
        "2 of 3 required representatives are here. There is no one from the police. To"
            + " become quorate you need someone from the police."
      })
  void matches_the_current_or_the_former_wording(String quotation) {
    assertThat(FormerWording.contains(MESSAGE, quotation)).isTrue();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "no one from health",
        "3 of 3",
        "you need a representative from health",
        "Nobody is recorded as chairing"
      })
  void does_not_match_what_the_message_never_said(String quotation) {
    assertThat(FormerWording.contains(MESSAGE, quotation)).isFalse();
  }

  @Test
  void matches_the_former_list_of_everyone_who_is_needed() {
    assertThat(
            FormerWording.contains(
                "Not quorate. There is no representative from health. Not present: the chair.",
                "you need a representative from health and the chair."))
        .isTrue();
  }

  @Test
  void leaves_a_name_alone_that_looks_like_a_reworded_fragment() {
    List<Rewording> rewordings = List.of(new Rewording("Enter ", "Choose "));

    assertThat(FormerWording.contains("Enter “Enter a plea”", "Choose “Enter a", rewordings))
        .isTrue();
  }
}
