package org.candour.config.builder;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.candour.config.pathway.StepType;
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
    DecisionOptions options =
        new DecisionOptions(new Facts(Map.of("slept-rough", new Value.YesNo(met))), review);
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
}
