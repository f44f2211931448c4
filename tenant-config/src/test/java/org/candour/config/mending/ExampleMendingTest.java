package org.candour.config.mending;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.candour.config.Posted;
import org.candour.config.example.Result;
import org.candour.config.form.EveryPart;
import org.candour.config.form.Manuscript;
import org.candour.config.form.ReadDraft;
import org.candour.config.form.TakenOut;
import org.candour.framework.Framework;
import org.junit.jupiter.api.Test;

class ExampleMendingTest {
  private static final String TEXT = EveryPart.of("fenmoor").yaml();

  private static String examples() throws IOException {
    try (InputStream in =
        ExampleMendingTest.class.getResourceAsStream("/frameworks/fenmoor/examples.yaml")) {
      return new String(Objects.requireNonNull(in).readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  private static Framework framework(String text) {
    return ReadDraft.of(text, Posted.unknown()).framework().orElseThrow();
  }

  private static List<Failing> failing(Framework framework, String examples) {
    return failing(framework, examples, List.of());
  }

  private static List<Failing> failing(Framework framework, String examples, List<String> changed) {
    return Failing.groups(PlayedExamples.of(framework, examples).failing(), changed);
  }

  /** One quorum requires an extra member, and many examples include such a meeting. */
  @Test
  void whoeverIsMissingComesToAllTheirMeetings() throws IOException {
    Framework stricter =
        framework(
            TEXT.replace(
                """
                Three of the Case Committee must be in the room.
                      cites: "Compact, Quorum"
                      level: refuse
                      at least: 3\
                """,
                """
                All four of the Case Committee must be in the room.
                      cites: "Compact, Quorum"
                      level: refuse
                      at least: 4\
                """));
    List<Failing> before = failing(stricter, examples());
    Failing group =
        before.stream().filter(one -> one.rule().equals("FM-C-03")).findFirst().orElseThrow();
    String mended = new ExampleMending(stricter, examples()).comeToo(group);
    assertTrue(mended.contains("case-committee/health, case-committee/wider]"), mended);
    // one of the four has an interest there, so adding an attendee does not help
    List<String> left =
        failing(stricter, mended).stream()
            .filter(one -> one.rule().equals("FM-C-03"))
            .flatMap(one -> one.results().stream())
            .map(Result::name)
            .distinct()
            .toList();
    assertTrue(group.results().size() > 50 && left.size() < 3, left::toString);
  }

  @Test
  void whatComesOutNowIsWrittenIntoTheExamples() throws IOException {
    Framework longer =
        framework(TEXT.replace("within: 20 working days", "within: 21 working days"));
    List<Failing> groups = failing(longer, examples());
    assertFalse(groups.isEmpty());
    String mended = examples();
    for (Failing group : groups) {
      mended = new ExampleMending(longer, mended).wanted(group);
    }
    assertEquals(List.of(), failing(longer, mended));
    assertTrue(mended.contains("FM-H-01: 2026-07-21"), mended);
  }

  /**
   * When an act that an example expected to be accepted is now refused, its title must not
   * contradict that.
   */
  @Test
  void whatIsWantedNowKeepsTheTitlesTrue() throws IOException {
    Framework longer =
        framework(TEXT.replace("within: 20 working days", "within: 21 working days"));
    Failing group =
        failing(longer, examples(), List.of("FM-H-01")).stream()
            .filter(one -> one.results().stream().anyMatch(r -> r.name().matches(".*\\d.*")))
            .findFirst()
            .orElseThrow();
    assertEquals("FM-H-01", group.rule());
    String mended = new ExampleMending(longer, examples()).wanted(group);
    for (Result one : group.wantable()) {
      assertTrue(mended.contains(ExampleTitles.now(one)), one.name());
    }
    assertTrue(mended.contains("Until changed: “"), mended);
  }

  /**
   * Checks the examples of a policy whose committee was removed, before and after another body
   * replaces it.
   */
  @Test
  void anotherBodyTakesThePlaceOfOneThatIsGone() {
    String yaml =
        """
        partnership: stockport
        examples:
          sits:
            name: The Learning and Improvement Panel decides, and the panel meets
            rules: [ST-A-01, ST-A-07]
            when: { meet: learning-and-improvement-panel, present: [learning-and-improvement-panel/police, learning-and-improvement-panel/health] }
          waits:
            name: It waits
            from: sits
        """;
    Manuscript before = EveryPart.of("stockport");
    String gone = "learning-and-improvement-panel";
    Manuscript policy =
        Manuscript.of(
                TakenOut.of(before, "bodies." + gone).text().replace(gone, "safeguarding-board"))
            .orElseThrow();
    PlayedExamples played = PlayedExamples.of(framework(policy.yaml()), yaml);
    assertEquals(2, played.defects().size());
    List<LostExamples> groups =
        LostExamples.groups(played.defects(), yaml, Optional.of(before), policy);
    assertEquals(1, groups.size(), "the rule goes with its body");
    assertEquals(gone, groups.get(0).id());
    assertEquals(
        "", ExamplesOut.of(yaml, groups.get(0).places()).orElseThrow().text(), "with what follows");
    String mended =
        groups
            .get(0)
            .with(
                yaml,
                InsteadOf.of(Optional.of(before), policy, "bodies", gone, "safeguarding-board"));
    assertTrue(
        mended.contains("Stockport Safeguarding Children Board decides, and the Board meets"));
    assertTrue(mended.contains("rules: [ST-A-07]"), mended);
    assertTrue(
        mended.contains("present: [safeguarding-board/members/3, safeguarding-board/members/5]"),
        mended);
    assertEquals(List.of(), PlayedExamples.of(framework(policy.yaml()), mended).defects());
  }
}
