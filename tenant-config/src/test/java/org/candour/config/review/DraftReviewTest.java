package org.candour.config.review;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.config.review.Drafts.compare;
import static org.candour.config.review.Drafts.editable;
import static org.candour.config.review.Drafts.lines;
import static org.candour.config.review.Drafts.put;
import static org.candour.config.review.Drafts.remove;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.application.common.store.policy.PolicyText;
import org.candour.application.policy.casemigration.LiveCaseEffects;
import org.candour.config.PolicyFixtures;
import org.candour.config.builder.Author;
import org.candour.config.error.FrameworkError;
import org.candour.config.example.ExampleResult;
import org.candour.config.form.EditablePolicy;
import org.candour.config.published.YamlPolicyTexts;
import org.candour.config.repair.DraftExampleRunner;
import org.candour.config.repair.ExampleChanges;
import org.candour.config.repair.ExampleRepair;
import org.candour.domain.framework.Framework;
import org.candour.engine.dryrun.CaseDifference;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class DraftReviewTest {
  private static final PolicyText TEMPLATE = PolicyFixtures.small();
  private static final PolicyText MK = PolicyFixtures.bundled("mk-together");
  private static final String STEPS = "reviews.rapid-review.steps.";

  /** Repairs the examples, checks that all then pass, and returns what became of them. */
  private static ExampleChanges repair(PolicyText draft) {
    Framework framework = Drafts.parsed(draft.text()).framework().orElseThrow();
    String repaired = ExampleRepair.of(draft, framework.inForceFrom()).examples();
    assertThat(
            new YamlPolicyTexts()
                .against(
                    framework.partnership(),
                    new PolicyText(draft.text(), repaired),
                    draft.text(),
                    framework.inForceFrom()))
        .isEmpty();
    return ExampleChanges.between(draft.examples(), repaired);
  }

  @Test
  @Tag("long")
  void aNewResultIsRecordedAndOnlyAnExampleThatCannotRunIsRemoved() {
    String draft = put(TEMPLATE.text(), STEPS + "decision.limits[0].within", "12 working days");

    Map<String, Object> gone = Map.of("name", "Gone", "when", Map.of("do", "removed-step"));
    ExampleChanges examples =
        repair(new PolicyText(draft, put(TEMPLATE.examples(), "examples.gone", gone)));

    assertThat(examples.updated()).anyMatch(title -> title.contains("Until changed"));
    assertThat(examples.removed()).containsExactly("“Gone”");
  }

  @Test
  void anApprovalIsOneAdditionThatAsksNothing() {
    Author author = Author.ofTemplate();
    author.with(
        STEPS + "approval",
        Map.of(
            "endorsement",
            "Approval",
            "who",
            "independent-scrutineer",
            "rule",
            "NA-C-10",
            "on",
            "decision",
            "after",
            "decision",
            "silence means",
            "waits"));
    author.with(STEPS + "outcome-sent.after", List.of("approval"));

    author.with("agencies.council.name", "Northshire Council");
    DraftComparison comparison = compare(TEMPLATE.text(), author.policy().yaml());

    assertThat(DraftQuestions.about(comparison).all()).isEmpty();
    assertThat(lines(comparison))
        .satisfiesExactly(
            line -> assertThat(line).contains("new step “Approval”", ", before “"),
            line -> assertThat(line).endsWith("is renamed “Northshire Council”"));
    assertThat(lines(compare(author.policy().yaml(), TEMPLATE.text()))).hasSize(2);
  }

  @Test
  void aRenamedMemberIsListedWithItsPanel() {
    String draft =
        put(TEMPLATE.text(), "bodies.safeguarding-partners.seats.police.name", "Police lead");

    assertThat(lines(compare(TEMPLATE.text(), draft)))
        .containsExactly("Safeguarding partners: “Police” is renamed “Police lead”");
  }

  @Test
  void anOutcomeThatGoesBackAsksNothing() {
    String draft =
        put(
            TEMPLATE.text(),
            STEPS + "decision.options.defer",
            Map.of("name", "Defer", "reopens", List.of("agency-facts")));
    DraftComparison comparison = compare(TEMPLATE.text(), draft);

    assertThat(DraftQuestions.about(comparison).all()).isEmpty();
    assertThat(lines(comparison))
        .singleElement()
        .asString()
        .contains("new outcome “Defer”, which goes back to", "“Agency returns”");
  }

  @Test
  @Tag("long")
  void fiveSmallChangesAreFiveLines() {
    String child = "reviews.child-rapid-review.steps.";
    String draft =
        MK.text().replaceFirst("(?m)^(\\s+within:) 10 working days", "$1 7 working days");
    draft = put(draft, "bodies.lcrp.name", "Case Review Panel");
    draft =
        put(
            draft,
            "bodies.review-group.quorum.each of",
            List.of("local-authority", "health-partner", "police", "mkuh"));
    draft =
        put(
            draft,
            child + "recommendation.asks.lessons",
            Map.of("name", "What has been learnt?", "takes", "text", "rule", "MK-I-04"));
    draft = put(draft, "agencies.housing", Map.of("name", "Housing"));

    assertThat(lines(compare(MK.text(), draft)))
        .hasSize(5)
        .anyMatch(line -> line.endsWith(": 10 → 7 working days"))
        .last()
        .asString()
        .contains("is renamed");
  }

  @Test
  @Tag("long")
  void aMergerRepointsThePolicyAndItsExamplesAndIsOneLine() {
    PolicyText merged =
        new OrganisationMerge("cnwl", "mkuh").applyTo(editable(MK.text()), MK.examples());
    DraftComparison comparison = compare(MK.text(), merged.text());

    assertThat(merged.examples()).doesNotContain("cnwl");
    assertThat(comparison.framework().register().agencyName("cnwl"))
        .isEqualTo(
            "Milton Keynes University Hospital (formerly Central and North West London NHS Foundation Trust)");
    assertThat(lines(comparison))
        .singleElement()
        .asString()
        .contains("merges into Milton Keynes University Hospital");
    assertThat(comparison.departures()).isEmpty();
    assertThat(comparison.mismatches())
        .extracting(WordingMismatch::rule)
        .containsExactly("MK-C-01");
    assertThat(repair(merged).removed()).isEmpty();
  }

  @Test
  void aMergerOfSafeguardingPartnersAsksNothing() {
    PolicyText merged =
        new OrganisationMerge("care-board", "hospitals")
            .applyTo(editable(TEMPLATE.text()), TEMPLATE.examples());

    assertThat(editable(merged.text()).at("bodies.safeguarding-partners.seats.health").asMap())
        .containsEntry("agency", "hospitals");
    assertThat(editable(merged.text()).at("agencies.hospitals").asMap())
        .containsEntry("is", List.of("health-partner", "safeguarding-partner"));
    assertThat(DraftQuestions.about(compare(TEMPLATE.text(), merged.text())).all()).isEmpty();
  }

  @Test
  void anOrganisationCannotMergeIntoItselfOrAnUnknownOne() {
    EditablePolicy policy = editable(TEMPLATE.text());

    assertThat(new OrganisationMerge("hospitals", "hospitals").validate(policy))
        .containsOnlyKeys("into");
    assertThat(new OrganisationMerge("", "gone").validate(policy))
        .containsOnlyKeys("organisation", "into");
  }

  @Test
  void aChangeThatMakesACaseOverdueComesFirst() {
    String draft = put(TEMPLATE.text(), "agencies.hospitals.is", "health-partner");
    draft = put(draft, STEPS + "panel-notified.limits[0].within", "3 working days");
    CaseDifference sooner =
        new CaseDifference(
            CaseDifference.Kind.SOONER,
            "Rapid review of a child's case",
            "Notify the national Panel",
            "NA-C-02",
            "",
            "2 working days",
            true,
            Optional.empty(),
            Optional.empty());

    assertThat(
            compare(TEMPLATE.text(), draft)
                .lines(Optional.of(new LiveCaseEffects(List.of(List.of(sooner), List.of()), true))))
        .extracting(ChangeLine::effect)
        .containsExactly("1 live case falls due at once", "");
  }

  @Test
  void aFirstDeadlineIsListedAsAddedAndItsRemovalAsRemoved() {
    String base = TEMPLATE.text();
    String step = STEPS + "agency-facts";
    String draft = remove(base, step + ".set by case");
    draft = put(put(draft, step + ".within", "10 working days"), step + ".of", "referral");

    assertThat(lines(compare(base, draft)))
        .singleElement()
        .asString()
        .contains("now due 10 working days after");
    assertThat(lines(compare(draft, base)))
        .singleElement()
        .asString()
        .contains("no longer due 10 working days after");
  }

  @Test
  void aNewStepIsListedWithoutItsNewSourceDocument() {
    String draft =
        put(
            put(TEMPLATE.text(), "documents.Local", "Local procedures"),
            STEPS + "brief",
            Map.of(
                "duty",
                "Brief staff",
                "who",
                "every agency",
                "rule",
                "L-01",
                "says",
                "Staff are briefed.",
                "cites",
                "Local, 1",
                "level",
                "warn"));

    assertThat(Drafts.lines(Drafts.compare(TEMPLATE.text(), draft)))
        .singleElement()
        .asString()
        .contains("new step “Brief staff”");
  }

  @Test
  void aMemberChairsAndMakesUpTheQuorumWithOneAppointment() {
    Author author = Author.ofTemplate();
    author.save(
        "bodies.safeguarding-partners",
        "member.police.chairs: chair",
        "member.health.chairs: vice chair",
        "quorum: partners");
    String examples =
        """
    partnership: new-partnership
    examples:
      chairing:
        name: The police member chairs
        when: { meet: safeguarding-partners, present: [@police, @health, @local-authority], chair: @police }
        then: { quorum: quorate, chair: police }
      not-the-vice:
        name: The vice chair cannot while the chair is present
        when: { meet: safeguarding-partners, present: [@police, @health], chair: @health }
        then: { refused: [LOCAL-01] }
      not-a-deputy:
        name: The chair's deputy does not come before the vice chair
        when: { meet: safeguarding-partners, present: [@police/deputy, @health], chair: @police/deputy }
        then: { refused: [LOCAL-01] }
    """;
    DraftExampleRunner runner =
        DraftExampleRunner.of(author.framework(), examples.replace("@", "safeguarding-partners/"));

    assertThat(runner.frameworkErrors()).extracting(FrameworkError::describe).isEmpty();
    assertThat(runner.failing()).extracting(ExampleResult::summary).isEmpty();
  }

  @Test
  void aNewTypeOfReviewIsListedStepByStep() {
    Map<String, Object> decision =
        Map.of(
            "decision",
            "Decide locally",
            "who",
            "business-manager",
            "rule",
            "NA-C-02",
            "within",
            "30 days",
            "of",
            "referral",
            "if they disagree",
            "not set",
            "options",
            Map.of(
                "none",
                Map.of("name", "No review", "counts as", "no-further-action"),
                "other",
                Map.of("name", "Audit", "counts as", "other-action")));
    Map<String, Object> test =
        Map.of("name", "A death", "rule", "NA-C-02", "strength", "mandatory", "fact", "died");
    String draft =
        put(
            TEMPLATE.text(),
            "reviews.local",
            Map.of(
                "name",
                "Local review",
                "concept",
                "learning review",
                "rule",
                "NA-C-02",
                "tests",
                Map.of("death", test),
                "referral",
                Map.of("rule", "NA-C-02", "facts", List.of("died")),
                "steps",
                Map.of(
                    "decide",
                    decision,
                    "plan",
                    Map.of(
                        "duty",
                        "Plan",
                        "who",
                        "business-manager",
                        "rule",
                        "NA-C-02",
                        "makes",
                        "actions"),
                    "progress",
                    Map.of(
                        "duty",
                        "Progress",
                        "who",
                        "business-manager",
                        "rule",
                        "NA-C-02",
                        "after",
                        "plan",
                        "reports on actions",
                        "yes"))));

    assertThat(Drafts.parsed(draft).frameworkErrors()).isEmpty();
    assertThat(String.join("\n", lines(compare(TEMPLATE.text(), draft))))
        .contains(
            "criterion “A death”", "step “Decide locally”", "due 30 days", "outcome “No review”")
        .contains("with 3 steps", "step “Progress”");
  }
}
