package org.candour.config.builder;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.candour.config.edit.YamlEdits;
import org.candour.config.form.ConditionForm;
import org.candour.config.form.DependentEdits;
import org.candour.config.form.EditablePolicy;
import org.candour.config.form.RuleForm;
import org.candour.config.form.SharedRule;
import org.candour.config.pathway.StepType;
import org.candour.config.tree.PolicyPath;
import org.candour.domain.criteria.Facts;
import org.candour.domain.criteria.Value;
import org.candour.domain.pathway.DecisionOption;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;
import org.candour.engine.assessment.DecisionOptions;
import org.junit.jupiter.api.Test;

/** A local review whose panel must hold a statutory review after a death. */
class LocalCriteriaTest {
  private static final String STEPS = "reviews.local.steps";
  private static final String DECISION = "decide-whether-to-hold-a-review";
  private static final String OUTCOMES = STEPS + "." + DECISION + ".options";

  private static final String TESTS = "reviews.local.tests";
  private static final String HOARDING = TESTS + ".hoarding";

  private final Author author = Author.ofTemplate().withBlankReview("Local");

  private void addDecision() {
    author.save(STEPS, "type: " + StepType.DECISION, "follows: ", "who: business-manager");
  }

  private String[] criterion(String... more) {
    return Stream.concat(
            Stream.of("name: A death", "conditions: Slept rough", "strength: mandatory"),
            Stream.of(more))
        .toArray(String[]::new);
  }

  private Step.Decision decision(ReviewType review) {
    return (Step.Decision) review.step(DECISION).orElseThrow();
  }

  private List<String> flagged(ReviewType review, boolean met) {
    return flagged(review, Map.of("slept-rough", new Value.YesNo(met)));
  }

  private List<String> flagged(ReviewType review, Map<String, Value> facts) {
    DecisionOptions options = new DecisionOptions(new Facts(facts), review);
    return decision(review).options().stream()
        .filter(option -> options.warning(decision(review), option).isPresent())
        .map(DecisionOption::id)
        .toList();
  }

  private ReviewType review() {
    return author.framework().pathway("local").orElseThrow();
  }

  @Test
  void every_outcome_but_the_required_review_and_a_deferral_is_flagged() {
    addDecision();
    author.save(
        OUTCOMES,
        "new-option.1.name: Brief",
        "new-option.1.next: go-on",
        "new-option.1.go-on: learning-review",
        "new-option.2.name: Pass on",
        "new-option.2.next: end",
        "new-option.2.end: other-action",
        "new-option.3.name: Defer",
        "new-option.3.next: back");
    assertThat(author.errors("reviews.local.tests", criterion("required: ")))
        .singleElement()
        .asString()
        .contains("Select at least one outcome");
    author.save("reviews.local.tests", criterion("required: " + DECISION + "=go-ahead"));

    ReviewType review = review();
    assertThat(decision(review).questions())
        .extracting(question -> question.field().id())
        .contains("slept-rough");
    assertThat(flagged(review, true)).containsExactly("stop", "brief", "pass-on");
    assertThat(flagged(review, false)).isEmpty();

    author.save(
        OUTCOMES,
        "option.pass-on.next: back",
        "new-option.1.name: Rapid",
        "new-option.1.next: start",
        "new-option.1.start: rapid-review");
    assertThat(flagged(review(), true)).containsExactly("stop", "brief");
  }

  @Test
  void a_decision_that_is_added_later_asks_the_criteria_too() {
    author.save("reviews.local.tests", criterion());
    addDecision();

    ReviewType review = review();
    assertThat(decision(review).questions())
        .extracting(question -> question.field().id())
        .contains("slept-rough");
    assertThat(flagged(review, true)).containsExactly("stop");
  }

  private void addHoarding(String... more) {
    addDecision();
    author.save(
        TESTS,
        Stream.concat(
                Stream.of(
                    "name: Hoarding", "conditions: Slept rough\nHoarded", "strength: mandatory"),
                Stream.of(more))
            .toArray(String[]::new));
  }

  /** Saves a text as the editor's pages do. */
  private void saveAt(String at, String text) {
    EditablePolicy before = author.policy();
    EditablePolicy after = EditablePolicy.of(DependentEdits.apply(before, text)).orElseThrow();
    author.withText(SharedRule.confine(before, after, at).text());
  }

  private void changeConditions(String at, Map<String, String> changes) {
    ConditionForm form = ConditionForm.of(author.policy(), at);
    FormValues values = new FormValues();
    form.currentValues().forEach(values::putAll);
    changes.forEach(values::put);
    saveAt(at, YamlEdits.apply(author.policy().yaml(), form.edits(values)));
  }

  private String wording() {
    return review().tests().get(0).rule().text();
  }

  private List<String> asked() {
    return decision(review()).questions().stream().map(question -> question.field().id()).toList();
  }

  @Test
  void the_proposed_wording_and_the_flags_follow_the_conditions() {
    addHoarding();
    assertThat(flagged(review(), true)).isEmpty();

    changeConditions(HOARDING + ".all of", Map.of("how", "any of"));
    assertThat(wording())
        .isEqualTo("“Hoarding” is met if any of these apply: Slept rough; Hoarded.");
    assertThat(flagged(review(), true)).containsExactly("stop");
    assertThat(author.policy().yaml()).doesNotContain("is met if all of");

    String name = "facts.hoarded.name";
    saveAt(
        "facts.hoarded",
        YamlEdits.set(author.policy().yaml(), PolicyPath.of(name), "Kept too much"));
    assertThat(wording()).endsWith("any of these apply: Slept rough; Kept too much.");
    assertThat(author.policy().yaml()).doesNotContain("Slept rough; Hoarded");

    changeConditions(HOARDING + ".all of", Map.of("line-1", ""));
    assertThat(wording()).endsWith("apply: Slept rough.");
    assertThat(asked()).contains("slept-rough").doesNotContain("hoarded");
  }

  @Test
  void typed_wording_stays_and_a_condition_that_is_added_later_is_asked() {
    author.with("facts.fire", Map.of("name", "There was a fire", "takes", "yes or no"));
    addHoarding(RuleForm.SAYS + ": Our own words.");

    changeConditions(HOARDING + ".all of[1]", Map.of("how", "any of", "line-1", "fire=yes"));

    assertThat(wording()).isEqualTo("Our own words.");
    assertThat(asked()).contains("slept-rough", "hoarded", "fire");
    assertThat(author.value("reviews.local.referral.facts")).contains("fire");
  }

  @Test
  void a_criterion_can_also_need_one_of_several_alternatives() {
    addHoarding("conditions: Hoarded", "alternatives: Slept rough\nFire");

    assertThat(wording())
        .isEqualTo(
            "“Hoarding” is met if all of these apply: Hoarded; any of these (Slept rough; Fire).");
    assertThat(asked()).contains("hoarded", "slept-rough", "fire");
    assertThat(author.value("reviews.local.referral.facts"))
        .contains("hoarded", "slept-rough", "fire");
    assertThat(flagged(review(), true)).isEmpty();
    assertThat(
            flagged(
                review(), Map.of("hoarded", new Value.YesNo(true), "fire", new Value.YesNo(true))))
        .containsExactly("stop");
  }
}
