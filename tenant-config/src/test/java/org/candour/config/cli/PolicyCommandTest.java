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
  private String said = "";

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
    said = out.toString(StandardCharsets.UTF_8);
    return code;
  }

  @Test
  void is_validated_and_each_error_has_a_location() throws IOException {
    assertEquals(PolicyCommand.FINE, run("check", file("sound.yaml", text)), said);
    String wrong = file("wrong.yaml", text.replaceFirst("\nname: ", "\nnmae: "));
    assertEquals(PolicyCommand.AGAINST, run("check", wrong), said);
    assertTrue(said.contains(wrong + ":5:1: “nmae” is not recognised"), said);
  }

  @Test
  void is_compared_in_sentences() throws IOException {
    String was = file("was.yaml", text);
    assertEquals(PolicyCommand.FINE, run("compare", was, was));
    assertEquals("No differences.", said.strip());
    String now = file("now.yaml", text.replaceFirst("within: (\\d+) days", "within: 9$1 days"));
    assertEquals(PolicyCommand.FINE, run("compare", was, now));
    assertTrue(said.contains("  - ") && said.contains("  + "), said);
  }

  /** The first matching entry wins, so order is part of the comparison. */
  @Test
  void is_compared_with_its_order() throws IOException {
    String rungs = "(?s)(\\n    rungs:\\n)(      - [^\\n]+\\n)(      - [^\\n]+\\n)";
    String now = text.replaceFirst(rungs, "$1$3$2");
    assertNotEquals(text, now);
    run("compare", file("was.yaml", text), file("now.yaml", now));
    String before = said.lines().filter(line -> line.contains("- ")).findFirst().orElseThrow();
    assertFalse(said.contains(before.replace("  - ", "  + ")), said);
    assertTrue(before.contains("Lead Commissioner; "), said);
  }

  @Test
  void is_compared_only_after_its_errors_are_reported() throws IOException {
    String was = file("was.yaml", text);
    String now = file("now.yaml", text.replaceFirst("level: refuse", "level: refues"));
    assertEquals(PolicyCommand.AGAINST, run("compare", was, now));
    assertTrue(said.startsWith(now + ":") && said.contains("“refues” is not one of"), said);
    assertTrue(said.contains("Fix these errors first."), said);
    String none = file("none.yaml", "name: [\n");
    assertEquals(PolicyCommand.AGAINST, run("compare", was, none));
    assertTrue(said.endsWith("Fix these errors before comparing.\n"), said);
  }

  @Test
  void has_its_examples_beside_it() throws IOException {
    String sound = file("framework.yaml", text);
    assertEquals(PolicyCommand.UNDONE, run("examples", sound));
    assertTrue(said.contains("There are no examples, neither below “examples” in " + sound), said);
    file("examples.yaml", BundledFrameworks.examplesText(BundledFrameworks.example(), 1));
    assertEquals(PolicyCommand.FINE, run("examples", sound), said);
    assertTrue(said.matches("(?s).*[1-9][0-9]* of [1-9][0-9]* examples pass\\.\\s*"), said);
  }

  @Test
  void is_identified_if_it_is_not_text() throws IOException {
    String word = file("policy.docx", "PK\u0003\u0004 [Content_Types].xml word/document.xml");
    assertEquals(PolicyCommand.AGAINST, run("check", word));
    assertTrue(said.contains("This is a Word document, not plain text. Save it as plain"), said);
  }

  @Test
  void is_not_sent_without_a_service_and_unknown_arguments_are_reported() throws IOException {
    String sound = file("sound.yaml", text);
    assertEquals(PolicyCommand.UNDONE, run("propose", sound, "--from", "2027-04-01"));
    assertTrue(said.startsWith("Set CANDOUR_"), said);
    assertEquals(PolicyCommand.UNDONE, run("check", "no-such-file.yaml"));
    assertTrue(said.startsWith("There is no file no-such-file.yaml."), said);
    assertEquals(PolicyCommand.UNDONE, run("check", sound, "--loud"));
    assertTrue(said.startsWith("Unknown option “--loud”."), said);
  }

  @Test
  void gets_a_warning_once_its_review_date_has_passed() throws IOException {
    String late = file("late.yaml", text + "\nto be reviewed by: 2021-05-01\n");
    assertEquals(PolicyCommand.FINE, run("check", late), said);
    assertTrue(said.contains("warning: ") && said.contains("1 May 2021"), said);
    String early = file("early.yaml", text + "\nto be reviewed by: 2098-05-01\n");
    assertEquals(PolicyCommand.FINE, run("check", early), said);
    assertFalse(said.contains("1 May 2098"), said);
  }
}
