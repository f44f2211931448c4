package org.candour.config;

import static org.candour.config.PolicyFixtures.read;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Collectors;
import org.candour.config.error.ErrorCollector;
import org.candour.config.error.FrameworkError;
import org.candour.config.error.FrameworkError.Kind;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("sampled")
@DisplayName("A framework received in the body of an email")
class EmailedFrameworkTest {
  private static final String LONG =
      "The business unit tells every partner of it within one working day, and asks each of them"
          + " what they know of the child, of the family and of those who live there.";

  private static String with(String message) {
    return SmallFramework.SOUND.replace("says: Cases are appraised.", "says: " + message);
  }

  /** Hard-wraps the text as email clients do, continuing each line in the first column. */
  private static String wrapped(String text, int width) {
    return text.lines()
            .map(line -> line.replaceAll("(.{1," + width + "})(?: +|$)", "$1\n").stripTrailing())
            .collect(Collectors.joining("\n"))
        + "\n";
  }

  private static List<Kind> kinds(List<FrameworkError> errors) {
    return errors.stream().map(FrameworkError::kind).distinct().toList();
  }

  @ParameterizedTest
  @ValueSource(ints = {66, 72, 76, 78})
  void has_its_lines_rejoined_with_a_notice(int width) {
    String sent = wrapped(with(LONG), width);
    assertTrue(sent.lines().count() > with(LONG).lines().count(), sent);
    FrameworkReadResult read = read(sent);
    assertEquals(List.of(), read.frameworkErrors().stream().map(FrameworkError::describe).toList());
    assertEquals(read(with(LONG)).framework(), read.framework());
    assertTrue(kinds(read.warnings()).contains(Kind.BROKEN_LINES));
  }

  @Test
  void is_rejoined_even_if_a_text_has_a_colon_or_is_a_note() {
    String colon = LONG.replace("within one", "at once: within one").replace("family", "child's");
    String quoted = "'" + colon.replace("'", "''") + "'";
    String note = "# " + LONG + "\n";
    FrameworkReadResult read = read(wrapped(note + with(colon), 76));
    assertEquals(List.of(), read.frameworkErrors().stream().map(FrameworkError::describe).toList());
    assertEquals(read(with(quoted)).framework(), read.framework());
  }

  @Test
  void keeps_its_line_numbers_so_that_errors_are_located_correctly() {
    String sent = wrapped(with(LONG), 76);
    NormalisedDocument clean =
        NormalisedDocument.of(sent.getBytes(StandardCharsets.UTF_8), new ErrorCollector())
            .orElseThrow();
    assertEquals(sent.lines().count(), clean.text().lines().count());
  }

  @Test
  void reads_the_same_for_each_bundled_framework() {
    for (var partnership : Sample.partnerships()) {
      String text = new String(BundledFrameworks.text(partnership), StandardCharsets.UTF_8);
      FrameworkReadResult read = read(wrapped(text, 76));
      assertEquals(
          List.of(), read.frameworkErrors().stream().map(FrameworkError::describe).toList());
      assertEquals(read(text).framework(), read.framework());
    }
  }

  @Test
  void names_the_cause_where_it_cannot_be_sure() {
    String sent = with(LONG).replace("of them what they", "of them\nwhat they");
    assertTrue(sent.lines().anyMatch(line -> line.startsWith("what they")), sent);
    FrameworkError error = read(sent).frameworkErrors().get(0);
    assertTrue(error.describe().contains("An email program may have wrapped it"), error.describe());
    assertTrue(sent.lines().toList().get(error.location().line() - 1).startsWith("what they"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", " "})
  void names_the_cause_where_the_lines_have_lost_their_indentation(String left) {
    String lines = EditorEncodingsTest.plain().replaceAll("(?m)^ +", left);
    List<FrameworkError> errors = read(lines).frameworkErrors();
    assertEquals(1, errors.size());
    assertTrue(
        errors.get(0).describe().contains("lines have lost their indentation"),
        errors.get(0).describe());
  }

  @Test
  void is_not_assumed_for_a_duplicate_key() {
    FrameworkError error =
        SmallFramework.with("version: 4\n", "version: 4\nname: North\n").errors().get(0);
    assertEquals(Kind.KEY_TWICE, error.kind());
  }
}
