package org.candour.config.form;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.candour.application.common.policytext.TemplateParameters;
import org.candour.config.Sample;
import org.candour.config.TemplateCatalogue;
import org.candour.config.UploadContext;
import org.candour.config.edit.YamlEdit;
import org.candour.config.edit.YamlEdits;
import org.candour.config.error.FrameworkError;
import org.candour.config.prose.PolicyChanges;
import org.candour.config.prose.PolicyChanges.Changed;
import org.candour.domain.tenancy.PartnershipId;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("sampled")
class MultiSectionEditTest {
  private static final EditablePolicy FENMOOR = EditablePolicyFixtures.of("fenmoor");

  /** A copy of any review type is valid immediately. */
  @Test
  void typesOfReviewCanBeCopied() {
    List<String> errors = new ArrayList<>();
    EditablePolicyFixtures.frameworks()
        .forEach(
            policy ->
                policy.at("reviews").keys().stream()
                    .limit(Sample.size(1, 2))
                    .forEach(
                        review -> {
                          String copy = ReviewCopy.of(policy, review, "Learning circle").text();
                          ParsedDraft.of(copy, UploadContext.unknown())
                              .frameworkErrors()
                              .forEach(error -> errors.add(review + ": " + error.describe()));
                        }));
    assertEquals(List.of(), errors);
  }

  @Test
  void aSharedRuleSurvivesRemovalOfItsSection() {
    PolicySectionRemoval out =
        PolicySectionRemoval.of(FENMOOR, "reviews.joint-review.steps.harm-findings");
    assertEquals(
        List.of(
            "Each panel reports within six weeks of the decision to review. Weeks in August are"
                + " left out."),
        out.kept());
    assertTrue(out.text().contains("  - rule: FM-G-01\n    says: Each panel reports"), out.text());
    List<String> named = out.named().stream().map(FrameworkError::message).toList();
    assertFalse(named.isEmpty());
    assertTrue(
        named.stream().allMatch(message -> message.contains("harm-findings")), named::toString);
  }

  @Test
  void referencesToABodyAreReported() {
    PolicySectionRemoval out = PolicySectionRemoval.of(FENMOOR, "bodies.case-committee");
    assertFalse(out.named().isEmpty());
  }

  @Test
  void aConditionOfAPartThatIsGoneIsRefused() {
    ConditionForm cases = ConditionForm.of(FENMOOR, "reviews.removed-review.for");

    assertEquals(
        1, cases.validate(name -> name.equals("line-0") ? List.of("died=yes") : List.of()).size());
  }

  @Test
  void casesAreLinesOfAFactAndAnAnswer() {
    String at = "reviews.joint-review.steps.accepted.options.review.when";
    ConditionForm cases = ConditionForm.of(FENMOOR, at);
    assertEquals("any of", cases.how());
    Map<String, List<String>> answers =
        Map.of(
            "how", List.of("all of"),
            "line-0", List.of("died=yes"),
            "line-1", List.of("place=coast"));
    String changed =
        YamlEdits.apply(FENMOOR.yaml(), cases.edits(name -> answers.getOrDefault(name, List.of())));
    assertTrue(
        changed.contains("when: { all of: [{ fact: died }, { fact: place, is: coast }] }"),
        changed);
    assertEquals(List.of(), ParsedDraft.of(changed, UploadContext.unknown()).frameworkErrors());
  }

  /** It replaces the "not set" sentence instead of appearing as an addition and a removal. */
  @Test
  void aFirstQuorumIsOneChangedSentence() {
    String at = "bodies.safeguarding-partners.quorum";
    String before =
        TemplateCatalogue.firstVersionText(
            "children",
            new TemplateParameters(
                new PartnershipId("northshire"),
                "Northshire",
                "england-and-wales",
                LocalDate.of(2026, 4, 1)));
    String now =
        new YamlEdit.Put(
                at,
                Map.of(
                    "rule", "NA-S-99",
                    "says", "Two must be there.",
                    "cites", "Working Together, chapter 2",
                    "level", "refuse",
                    "at least", "2",
                    "online", "counts"))
            .applyTo(before);
    List<Changed> changes =
        PolicyChanges.between(
                ParsedDraft.policy(before).orElseThrow(), ParsedDraft.policy(now).orElseThrow())
            .all();
    Changed quorum =
        changes.stream().filter(changed -> changed.at().equals(at)).findFirst().orElseThrow();
    assertEquals(List.of("Quorum is not set in the policy."), quorum.was());
    assertTrue(quorum.is().get(0).startsWith("At least 2 members."), changes::toString);
  }

  @Test
  void oneChangedLimitIsOneChangedSentence() {
    String changed = FENMOOR.yaml().replace("within: 30 days", "within: 31 days");
    List<Changed> changes =
        PolicyChanges.between(
                ParsedDraft.of(FENMOOR.yaml(), UploadContext.unknown()).policy().orElseThrow(),
                ParsedDraft.of(changed, UploadContext.unknown()).policy().orElseThrow())
            .all();
    assertEquals(1, changes.size(), changes::toString);
    assertTrue(changes.get(0).was().get(0).contains("30 days"), changes::toString);
    assertTrue(changes.get(0).is().get(0).contains("31 days"), changes::toString);
  }

  private static Changed duty(String alternatives) {
    String kent = EditablePolicyFixtures.of("kent").yaml();
    String any = "any of: [{ fact: died }, { fact: seriously-harmed }]";
    assertTrue(kent.contains(any));
    List<Changed> changes =
        PolicyChanges.between(
                ParsedDraft.policy(kent).orElseThrow(),
                ParsedDraft.policy(kent.replace(any, alternatives)).orElseThrow())
            .all();
    assertEquals(1, changes.size(), changes::toString);
    return changes.get(0);
  }

  /**
   * A nested line is reported with its parent; alone it would read as one more required condition.
   */
  @Test
  void aNestedLineIsReportedWithItsParent() {
    String any = "any of these (The child died; The child was seriously harmed)";
    Changed both = duty("all of: [{ fact: died }, { fact: seriously-harmed }]");
    assertTrue(both.was().contains(any), both::toString);
    assertTrue(both.is().contains(any.replace("any of", "all of")), both::toString);
  }

  @Test
  void anInvalidDraftStillReadsAsSentences() {
    ParsedDraft read =
        ParsedDraft.of(
            FENMOOR.yaml().replace("who: registrar", "who: regsitrar"), UploadContext.unknown());
    assertFalse(read.frameworkErrors().isEmpty());
    assertTrue(read.policy().isPresent());
  }
}
