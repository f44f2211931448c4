package org.candour.engine.assessment;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.candour.domain.criteria.Value;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("Restricted words")
class RestrictedWordsTest {
  private static final RestrictedWords WORDS =
      new RestrictedWords(
          List.of(
              new Value.Text(
                  "Covert. He sells (class A) drugs.\nArmed. No bail. We are watching him."),
              new Value.Text("Informant"),
              new Value.Text("The family moved.")),
          List.of(new Value.Text("In May the family moved.")));

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      “Covert. He sells (class A) drugs. Armed. No bail. We are watching him.” | “#.”
      Police said that he  SELLS (class A) drugs, in May. | Police said that #, in May.
      “Informant” (Police) | “#” (Police)
      An informant was armed. | An informant was armed.
      The family moved. | The family moved.
      """)
  void are_withheld_unless_they_are_a_coincidence_or_were_also_given_openly(
      String text, String expected) {
    assertThat(WORDS.withholdFrom(text)).isEqualTo(expected.replace("#", RestrictedWords.MARKER));
  }
}
