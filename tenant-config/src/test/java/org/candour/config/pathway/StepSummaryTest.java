package org.candour.config.pathway;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.config.BundledFrameworks;
import org.candour.config.RecordCopy;
import org.candour.config.example.PlayedReview;
import org.candour.domain.framework.Framework;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;
import org.candour.domain.pathway.StepGuard;
import org.candour.domain.pathway.StepItems;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.engine.assessment.StepStatus;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@DisplayName("The deadline of a step in a diagram")
class StepSummaryTest {
  static Stream<PartnershipId> partnerships() {
    return BundledFrameworks.all().keySet().stream();
  }

  @ParameterizedTest
  @MethodSource("partnerships")
  void has_every_limit_that_the_engine_applies_and_no_other(PartnershipId partnership) {
    Framework framework = BundledFrameworks.framework(partnership);
    Framework everyStep = withoutConditions(framework);
    for (ReviewType type : framework.reviews().values()) {
      PlayedReview referred =
          PlayedReview.refer(everyStep, everyStep.pathway(type.id()).orElseThrow(), Map.of())
              .orElseThrow(() -> new AssertionError(type.id() + " cannot be referred"));
      assertMatchesEngine(framework, type, referred);
      if (type.equals(framework.caseTypes().get(0))) {
        framework.ofCase().ifPresent(duties -> assertMatchesEngine(framework, duties, referred));
      }
    }
  }

  private static void assertMatchesEngine(
      Framework framework, ReviewType type, PlayedReview referred) {
    for (Step step : type.steps()) {
      PlayedReview played = referred.copy();
      type.impliedLimits(step.id()).forEach(limit -> played.setDatesFor(step, limit));
      Optional<String> caseDuty = type.isOfCase() ? Optional.of(step.id()) : step.sameAs();
      StepStatus status = caseDuty.map(played::caseDuty).orElseGet(() -> played.status(step.id()));
      StepSummary summary = new StepSummary(framework, type, step);

      assertThat(summary.limits().stream().map(limit -> limit.rule().id()))
          .as("%s of %s", step.id(), type.id())
          .hasSameElementsAs(status.due().stream().map(due -> due.rule().id()).toList());
      assertThat(summary.statedDeadline().isPresent())
          .as("%s of %s", step.id(), type.id())
          .isEqualTo(!status.due().isEmpty() || step.items().isFor(StepItems.ForEach.PROMISE));
    }
  }

  @Test
  void is_that_of_the_case_duty_that_it_is_the_same_as() {
    assertThat(deadline("child-rapid-review", "national-panel-notice")).contains("5 working days");
  }

  @Test
  void tells_a_national_limit_from_a_local_one() {
    assertThat(deadline("child-rapid-review", "recommendation"))
        .isEqualTo(
            "12 working days after the referral. 15 working days after the referral (national limit)");
  }

  @Test
  void follows_the_items_for_which_it_is_repeated() {
    assertThat(deadline("scrutiny-learning", "impact-checked"))
        .isEqualTo("6 months after each action is completed");
    assertThat(deadline("multi-agency-audit", "concerns"))
        .isEqualTo("The day that the concern is raised");
  }

  private static String deadline(String type, String step) {
    Framework framework = BundledFrameworks.framework(new PartnershipId("mk-together"));
    ReviewType review = framework.pathway(type).orElseThrow();
    return new StepSummary(framework, review, review.step(step).orElseThrow()).deadline();
  }

  /** The engine dates only the steps that a case needs, so this makes a case need them all. */
  private static Framework withoutConditions(Framework framework) {
    Map<String, ReviewType> reviews = new LinkedHashMap<>();
    framework.reviews().forEach((id, type) -> reviews.put(id, withoutConditions(type)));
    Framework.Procedures procedures =
        RecordCopy.with(
            RecordCopy.with(framework.procedures(), "reviews", reviews),
            "ofCase",
            framework.ofCase().map(StepSummaryTest::withoutConditions));
    return RecordCopy.with(framework, "procedures", procedures);
  }

  private static ReviewType withoutConditions(ReviewType type) {
    List<Step> steps = type.steps().stream().map(StepSummaryTest::withoutConditions).toList();
    ReviewType forAnyCase = RecordCopy.with(type, "onlyWhen", Optional.empty());
    ReviewType.Referral unasked = RecordCopy.with(type.referral(), "questions", List.of());
    return RecordCopy.with(RecordCopy.with(forAnyCase, "steps", steps), "referral", unasked);
  }

  private static Step withoutConditions(Step step) {
    StepGuard guard = RecordCopy.with(step.guard(), "onlyWhen", Optional.empty());
    return (Step)
        RecordCopy.with((Record) step, "guard", RecordCopy.with(guard, "items", StepItems.NONE));
  }
}
