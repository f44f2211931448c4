package org.candour.config.edit;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("A batch of edits")
class BatchEditorTest {
  private static final String BEFORE =
      """
      # our policy
      name: North
      reviews:
        rapid:  # the main one
          name: Rapid
          steps:
            ask:
              duty: Asked
              who: [council, police, health]
              says: >-
                Two
                lines.
            # agreed in May
            decide: { decision: Decide, who: panel }
            tell:
              duty: Told
              hint: Soon
      rules:
        - rule: A
          says: One.
      """;

  private static final String AFTER =
      """
      name: South
      reviews:
        rapid:
          name: Rapid review
          steps:
            ask: { duty: Requested, who: [council], says: One line., task: Request }
            decide: { decision: Decision, who: panel, task: "Decide, then record" }
            tell: { duty: Notified }
            publish: { duty: Published }
      rules: [{ rule: A, says: First. }]
      """;

  @ParameterizedTest
  @ValueSource(strings = {"\n", "\r\n"})
  void gives_the_same_text_as_editing_the_whole_document(String newline) {
    for (String text : List.of(BEFORE, BEFORE.strip())) {
      YamlLayout before = YamlLayout.of(text.replace("\n", newline)).orElseThrow();
      List<YamlEdit> edits = YamlEdits.between(before, YamlLayout.of(AFTER).orElseThrow());

      assertThat(BatchEditor.apply(before, edits))
          .isEqualTo(YamlEdits.apply(before.yaml(), edits))
          .contains("# agreed in May", "Notified");
    }
  }
}
