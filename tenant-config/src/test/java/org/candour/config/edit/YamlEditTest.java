package org.candour.config.edit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class YamlEditTest {
  private static final String TEXT =
      """
      # who must be there
      quorum:
        each of: [council, police] # as agreed
        says: "At least one: each"

      steps:
        one: { name: First }
        # the second
        two:
          name: Second
          limits:
            - within: 10 working days
              of: referral
      """;

  @Test
  @Tag("long")
  void editingABundledFrameworkChangesOnlyThatPart() {
    Map<String, Integer> counts = YamlEditRoundTrip.run(211);
    assertThat(counts.keySet()).as("%s", counts).isNotEmpty().noneMatch(key -> key.endsWith("NOT"));
  }

  @Test
  void commentsAndFormattingArePreserved() {
    String changed =
        YamlEdits.apply(
            TEXT,
            List.of(
                new YamlEdit.Add("quorum.each of", Optional.empty(), "health"),
                new YamlEdit.Put("steps.two.limits[0].within", "12 working days"),
                new YamlEdit.Put("quorum.says", "One of each")));
    assertEquals(
        TEXT.replace("police]", "police, health]")
            .replace("10 working", "12 working")
            .replace("\"At least one: each\"", "One of each"),
        changed);
  }

  @Test
  void linesEndAsTheyDoInTheDocument() {
    String windows = TEXT.replace("\n", "\r\n");
    String changed =
        new YamlEdit.Add("steps", Optional.of("three"), Map.of("name", "Third")).applyTo(windows);
    assertEquals(windows + "  three: { name: Third }\r\n", changed);
    assertEquals(windows, new YamlEdit.Remove("steps.three").applyTo(changed));
  }

  @Test
  void textFromBrowsersAndDocumentsIsAccepted() {
    YamlEdit pasted = new YamlEdit.Put("quorum.says", "One\r\nof\reach\u0007 \u0085here\ttoo");
    assertEquals(
        Optional.of("One\nof\neach here\ttoo"),
        YamlLayout.of(pasted.applyTo(TEXT)).orElseThrow().value("quorum.says"));
  }

  @Test
  void aMissingPathIsReported() {
    assertThrows(
        IllegalArgumentException.class, () -> new YamlEdit.Remove("steps.four").applyTo(TEXT));
    assertThrows(IllegalArgumentException.class, () -> new YamlEdit.Put("a", "b").applyTo("a: [b"));
  }

  @Test
  void whatWasEditedAsTextIsTheSameAsFromTheForms() {
    List<YamlEdit> edits =
        List.of(
            new YamlEdit.Put("quorum.says", "Others"),
            new YamlEdit.Add("steps", Optional.of("three"), "x"),
            new YamlEdit.Remove("steps.one"));
    String changed = YamlEdits.apply(TEXT, edits);
    assertEquals(
        edits,
        YamlEdits.between(YamlLayout.of(TEXT).orElseThrow(), YamlLayout.of(changed).orElseThrow()));
  }
}
