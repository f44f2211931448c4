package org.candour.config.repair;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Optional;
import org.candour.config.UploadContext;
import org.candour.config.edit.ExampleRemoval;
import org.candour.config.example.ExampleResult;
import org.candour.config.form.EditablePolicy;
import org.candour.config.form.EditablePolicyFixtures;
import org.candour.config.form.ParsedDraft;
import org.candour.config.form.PolicySectionRemoval;
import org.candour.domain.framework.Framework;
import org.junit.jupiter.api.Test;

class ExampleFixerTest {
  private static final String TEXT = EditablePolicyFixtures.of("fenmoor").yaml();
  private static final String EXAMPLES =
      """
      partnership: fenmoor
      examples:
        referred:
          name: A case is known on Monday 22 June 2026 and is to be decided by 20 July
          rules: [FM-F-02, FM-H-01]
          review: joint-review
          facts: { known-on: 2026-06-22 09:00, harmed-on: 2026-06-20, died: yes, lasting-harm: no, place: moor }
          when: { at: 2026-06-23 10:00, by: schools, refer: joint-review }
          then: { due: { FM-H-01: 2026-07-20 } }
        acknowledged:
          name: The referral is acknowledged
          from: referred
          when: { at: 2026-06-24 09:00, do: acknowledged }
          then: { steps: { accepted: open } }
        to-review:
          name: The Case Committee decides on a Joint Review
          from: acknowledged
          when: { at: 2026-07-15 10:00, decide: accepted, option: review, present: [case-committee/county, case-committee/police, case-committee/health] }
          then: { steps: { accepted: met } }
        afterwards:
          name: The panels can start
          from: to-review
          then: { steps: { harm-findings: open } }
      """;

  private static Framework framework(String text) {
    return ParsedDraft.of(text, UploadContext.unknown()).framework().orElseThrow();
  }

  private static List<FailingExampleGroup> failing(Framework framework, String examples) {
    return failing(framework, examples, List.of());
  }

  private static List<FailingExampleGroup> failing(
      Framework framework, String examples, List<String> changed) {
    return FailingExampleGroup.groups(
        DraftExampleRunner.of(framework, examples).failing(), changed);
  }

  /** One quorum requires an extra member, and two examples include such a meeting. */
  @Test
  void theMissingMemberIsAddedToAllAffectedMeetings() {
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
    List<FailingExampleGroup> before = failing(stricter, EXAMPLES);
    FailingExampleGroup group =
        before.stream()
            .filter(failingExampleGroup -> failingExampleGroup.rule().equals("FM-C-03"))
            .findFirst()
            .orElseThrow();
    String mended = new ExampleFixer(stricter, EXAMPLES).addMissingAttendees(group);
    assertTrue(mended.contains("case-committee/health, case-committee/wider]"), mended);
    assertEquals(List.of(), failing(stricter, mended));
  }

  @Test
  void theNewResultsAreWrittenIntoTheExamples() {
    Framework longer =
        framework(TEXT.replace("within: 20 working days", "within: 21 working days"));
    List<FailingExampleGroup> groups = failing(longer, EXAMPLES);
    assertFalse(groups.isEmpty());
    String mended = EXAMPLES;
    for (FailingExampleGroup group : groups) {
      mended = new ExampleFixer(longer, mended).acceptOutcomes(group);
    }
    assertEquals(List.of(), failing(longer, mended));
    assertTrue(mended.contains("FM-H-01: 2026-07-21"), mended);
  }

  /**
   * When an act that an example expected to be accepted is now refused, its title must not
   * contradict that.
   */
  @Test
  void updatedExpectationsKeepTheTitlesTrue() {
    Framework longer =
        framework(TEXT.replace("within: 20 working days", "within: 21 working days"));
    FailingExampleGroup group =
        failing(longer, EXAMPLES, List.of("FM-H-01")).stream()
            .filter(
                failingExampleGroup ->
                    failingExampleGroup.results().stream()
                        .anyMatch(r -> r.name().matches(".*\\d.*")))
            .findFirst()
            .orElseThrow();
    assertEquals("FM-H-01", group.rule());
    String mended = new ExampleFixer(longer, EXAMPLES).acceptOutcomes(group);
    for (ExampleResult exampleResult : group.acceptable()) {
      assertTrue(mended.contains(ExampleTitles.updatedTitle(exampleResult)), exampleResult.name());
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
    EditablePolicy before = EditablePolicyFixtures.of("stockport");
    String gone = "learning-and-improvement-panel";
    EditablePolicy policy =
        EditablePolicy.of(
                PolicySectionRemoval.of(before, "bodies." + gone)
                    .text()
                    .replace(gone, "safeguarding-board"))
            .orElseThrow();
    DraftExampleRunner runner = DraftExampleRunner.of(framework(policy.yaml()), yaml);
    assertEquals(2, runner.frameworkErrors().size());
    List<BrokenExampleGroup> groups =
        BrokenExampleGroup.groups(runner.frameworkErrors(), yaml, Optional.of(before), policy);
    assertEquals(1, groups.size(), "the rule goes with its body");
    assertEquals(gone, groups.get(0).id());
    assertEquals(
        "",
        ExampleRemoval.of(yaml, groups.get(0).places()).orElseThrow().text(),
        "with what follows");
    String mended =
        groups
            .get(0)
            .withReplacement(
                yaml,
                ReferenceReplacement.of(
                    Optional.of(before), policy, "bodies", gone, "safeguarding-board"));
    assertTrue(
        mended.contains("Stockport Safeguarding Children Board decides, and the Board meets"));
    assertTrue(mended.contains("rules: [ST-A-07]"), mended);
    assertTrue(
        mended.contains("present: [safeguarding-board/members/3, safeguarding-board/members/5]"),
        mended);
    assertEquals(
        List.of(), DraftExampleRunner.of(framework(policy.yaml()), mended).frameworkErrors());
  }
}
