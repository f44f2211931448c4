package org.candour.config.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.candour.config.BundledFrameworks;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("A policy in a file")
class PolicyCommandTest {
  @TempDir Path folder;
  private String text = "";
  private String displayText = "";

  @BeforeEach
  void read() {
    text = new String(BundledFrameworks.text(BundledFrameworks.example()), StandardCharsets.UTF_8);
  }

  private String file(String name, String content) throws IOException {
    return Files.writeString(folder.resolve(name), content).toString();
  }

  private int run(String... arguments) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    int code =
        PolicyCommand.run(
            List.of(arguments), Map.of(), new PrintStream(out, true, StandardCharsets.UTF_8));
    displayText = out.toString(StandardCharsets.UTF_8);
    return code;
  }

  @Test
  void is_validated_and_each_error_has_a_location() throws IOException {
    assertEquals(PolicyCommand.FINE, run("check", file("sound.yaml", text)), displayText);
    String wrong = file("wrong.yaml", text.replaceFirst("\nname: ", "\nnmae: "));
    assertEquals(PolicyCommand.AGAINST, run("check", wrong), displayText);
    assertTrue(displayText.contains(wrong + ":5:1: “nmae” is not recognised"), displayText);
  }

  @Test
  void is_compared_in_sentences() throws IOException {
    String was = file("was.yaml", text);
    assertEquals(PolicyCommand.FINE, run("compare", was, was));
    assertEquals("No differences.", displayText.strip());
    String now = file("now.yaml", text.replaceFirst("within: (\\d+) days", "within: 9$1 days"));
    assertEquals(PolicyCommand.FINE, run("compare", was, now));
    assertTrue(displayText.contains("  - ") && displayText.contains("  + "), displayText);
  }

  /** The first matching entry wins, so order is part of the comparison. */
  @Test
  void is_compared_with_its_order() throws IOException {
    String rungs = "(?s)(\\n    rungs:\\n)(      - [^\\n]+\\n)(      - [^\\n]+\\n)";
    String now = text.replaceFirst(rungs, "$1$3$2");
    assertNotEquals(text, now);
    run("compare", file("was.yaml", text), file("now.yaml", now));
    String before =
        displayText.lines().filter(line -> line.contains("- ")).findFirst().orElseThrow();
    assertFalse(displayText.contains(before.replace("  - ", "  + ")), displayText);
    assertTrue(before.contains("Lead Commissioner; "), displayText);
  }

  @Test
  void is_compared_only_after_its_errors_are_reported() throws IOException {
    String was = file("was.yaml", text);
    String now = file("now.yaml", text.replaceFirst("level: refuse", "level: refues"));
    assertEquals(PolicyCommand.AGAINST, run("compare", was, now));
    assertTrue(
        displayText.startsWith(now + ":") && displayText.contains("“refues” is not one of"),
        displayText);
    assertTrue(displayText.contains("Fix these errors first."), displayText);
    String none = file("none.yaml", "name: [\n");
    assertEquals(PolicyCommand.AGAINST, run("compare", was, none));
    assertTrue(displayText.endsWith("Fix these errors before comparing.\n"), displayText);
  }

  @Test
  void has_its_examples_beside_it() throws IOException {
    String sound = file("framework.yaml", text);
    assertEquals(PolicyCommand.UNDONE, run("examples", sound));
    assertTrue(
        displayText.contains("There are no examples, neither below “examples” in " + sound),
        displayText);
    file(
        "examples.yaml",
        """
        partnership: fenmoor
        examples:
          serious-harm:
            name: Lasting harm on the moor meets the threshold
            review: joint-review
            facts: { died: no, lasting-harm: yes, place: moor, in-our-care: no }
            then: { tests: { FM-E-01: yes } }
        """);
    assertEquals(PolicyCommand.FINE, run("examples", sound), displayText);
    assertTrue(
        displayText.matches("(?s).*[1-9][0-9]* of [1-9][0-9]* examples pass\\.\\s*"), displayText);
  }

  @Test
  void is_identified_if_it_is_not_text() throws IOException {
    String word = file("policy.docx", "PK\u0003\u0004 [Content_Types].xml word/document.xml");
    assertEquals(PolicyCommand.AGAINST, run("check", word));
    assertTrue(
        displayText.contains("This is a Word document, not plain text. Save it as plain"),
        displayText);
  }

  @Test
  void is_not_sent_without_a_service_and_unknown_arguments_are_reported() throws IOException {
    String sound = file("sound.yaml", text);
    assertEquals(PolicyCommand.UNDONE, run("propose", sound, "--from", "2027-04-01"));
    assertTrue(displayText.startsWith("Set CANDOUR_"), displayText);
    assertEquals(PolicyCommand.UNDONE, run("check", "no-such-file.yaml"));
    assertTrue(displayText.startsWith("There is no file no-such-file.yaml."), displayText);
    assertEquals(PolicyCommand.UNDONE, run("check", sound, "--loud"));
    assertTrue(displayText.startsWith("Unknown option “--loud”."), displayText);
  }

  @Test
  void gets_a_warning_once_its_review_date_has_passed() throws IOException {
    String late = file("late.yaml", text + "\nto be reviewed by: 2021-05-01\n");
    assertEquals(PolicyCommand.FINE, run("check", late), displayText);
    assertTrue(
        displayText.contains("warning: ") && displayText.contains("1 May 2021"), displayText);
    String early = file("early.yaml", text + "\nto be reviewed by: 2098-05-01\n");
    assertEquals(PolicyCommand.FINE, run("check", early), displayText);
    assertFalse(displayText.contains("1 May 2098"), displayText);
  }
}
