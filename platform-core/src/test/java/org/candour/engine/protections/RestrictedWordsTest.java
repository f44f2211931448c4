package org.candour.engine.protections;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.candour.engine.matching.WordIndex;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("Restricted words")
class RestrictedWordsTest {
  private static final RestrictedWords WORDS =
      RestrictedWords.of(
          "Covert. He sells (class A) drugs.\nArmed. No bail. We are watching him.\nInformant\nThe family moved. The uncle's phone is watched.",
          List.of(new WordIndex("In May the family moved.")));

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      “Covert. He sells (class A) drugs. Armed. No bail. We are watching him.” | “#.”
      Police said that he  SELLS (class A) drugs, in May. | Police said that #, in May.
      Yes, the uncle’s phone – is watched… | Yes, #…
      “Informant” (Police) | “#” (Police)
      An informant was armed. | An informant was armed.
      The family moved. | The family moved.
      """)
  void are_withheld_unless_they_are_a_coincidence_or_were_also_given_openly(
      String text, String expected) {
    assertThat(WORDS.withholdFrom(text)).isEqualTo(expected.replace("#", RestrictedWords.MARKER));
  }
}
