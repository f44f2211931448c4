package org.candour.config.review;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.config.review.Drafts.compare;
import static org.candour.config.review.Drafts.editable;
import static org.candour.config.review.Drafts.lines;
import static org.candour.config.review.Drafts.put;
import static org.candour.config.review.Drafts.remove;
import static org.candour.config.review.Drafts.review;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.candour.application.common.store.policy.PolicyText;
import org.candour.application.policy.casemigration.LiveCaseEffects;
import org.candour.config.PolicyFixtures;
import org.candour.config.builder.Author;
import org.candour.config.error.FrameworkError;
import org.candour.config.example.ExampleResult;
import org.candour.config.form.EditablePolicy;
import org.candour.config.form.SharedRule;
import org.candour.config.repair.DraftExampleRunner;
import org.candour.engine.dryrun.CaseDifference;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class DraftReviewTest {
  private static final PolicyText TEMPLATE = PolicyFixtures.small();
  private static final PolicyText MK = PolicyFixtures.bundled("mk-together");
  private static final String STEPS = "reviews.rapid-review.steps.";

  /**
   * Says yes to every question about the examples, checks that all then pass, and returns the
   * questions.
   */
  private static List<String> settle(PolicyText base, PolicyText draft) {
    DraftReview review = review(base, draft);
    List<DraftQuestion> asked =
        review.questions().all().stream()
            .filter(question -> question.kind() == DraftQuestion.Kind.EXAMPLES)
            .toList();
    PolicyText settled =
        review.apply(
            asked.stream()
                .collect(
                    Collectors.toMap(
                        DraftQuestion::id, question -> new DraftQuestion.Answer("yes", ""))));
    DraftExampleRunner runner =
        DraftExampleRunner.of(review.repair().framework(), settled.examples());
    assertThat(runner.frameworkErrors()).extracting(FrameworkError::describe).isEmpty();
    assertThat(runner.failing()).extracting(ExampleResult::summary).isEmpty();
    return asked.stream()
        .map(question -> question.prompt() + " " + question.choices().get(0).label())
        .toList();
  }

  private static List<String> settle(PolicyText base, String draft) {
    return settle(base, new PolicyText(draft, base.examples()));
  }

  @Test
  void anInsertedStepIsCompletedInTheExamplesThatPassIt() {
    String draft =
        put(
            TEMPLATE.text(),
            STEPS + "triage",
            Map.of(
                "duty",
                "Triage",
                "who",
                "business-manager",
                "rule",
                "NA-C-10",
                "after",
                "panel-notified"));
    draft = put(draft, STEPS + "decision.after", List.of("triage"));

    assertThat(settle(TEMPLATE, draft))
        .singleElement()
        .asString()
        .startsWith("“Rapid review decision” was ready to start before")
        .doesNotContain("remove");
    assertThat(lines(compare(TEMPLATE.text(), draft)))
        .satisfiesExactly(
            line -> assertThat(line).endsWith("now waits for “Triage”"),
            line ->
                assertThat(line).contains("new step “Triage”", "before “Rapid review decision”"));
  }

  @Test
  void aRuleThatGetsItsOwnWordingTakesItsExamplesWithIt() {
    SharedRule rule = new SharedRule(editable(TEMPLATE.text()), "NA-C-12");

    assertThat(
            settle(
                TEMPLATE,
                rule.rewordAt(STEPS + "decision.limits[0]", "We decide within 15 working days.")))
        .isEmpty();
  }

  @Test
  @Tag("long")
  void fiveSmallChangesAreFiveLinesAndAskOnlyAboutTheirResults() {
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

    assertThat(settle(MK, draft))
        .hasSizeLessThan(3)
        .noneMatch(question -> question.contains("remove"))
        .anyMatch(question -> question.contains(": due "));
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
    assertThat(settle(MK, merged)).noneMatch(question -> question.contains("remove"));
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
    assertThat(review(TEMPLATE, merged).questions().all()).isEmpty();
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
        .containsExactly("1 live case becomes overdue", "");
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
  void aNewStepIsListedBeforeItsNewSourceDocument() {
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
        .satisfiesExactly(
            line -> assertThat(line).contains("new step “Brief staff”"),
            line -> assertThat(line).startsWith("New source document"));
  }

  @Test
  @Tag("long")
  void aMeetingThatFallsShortOfANewQuorumIsSaidToBeRefused() {
    Author author = new Author("frameworks/mk-together");
    author.save("bodies.lcrp", "quorum: partners");
    DraftReview review = review(MK, new PolicyText(author.policy().yaml(), MK.examples()));
    DraftQuestion question =
        review.questions().all().stream()
            .filter(asked -> asked.details().toString().contains("without the police"))
            .findFirst()
            .orElseThrow();

    assertThat(question.prompt()).contains("would be refused").doesNotContain("is quorate");
    assertThat(review.apply(Map.of(question.id(), new DraftQuestion.Answer("yes", ""))).examples())
        .contains("without the police”. Now: refused");
    assertThat(settle(MK, author.policy().yaml())).noneMatch(asked -> asked.contains("remove"));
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
}
