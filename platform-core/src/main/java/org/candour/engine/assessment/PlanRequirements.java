package org.candour.engine.assessment;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.domain.form.Option;
import org.candour.domain.form.PathwayQuestion;
import org.candour.domain.journal.ActionPlanEvent;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.ReviewStepKey;
import org.candour.domain.pathway.DecisionOption;
import org.candour.domain.pathway.Step;
import org.candour.domain.pathway.StepItems;
import org.candour.domain.rule.Enforcement;
import org.candour.domain.rule.Reason;
import org.candour.domain.rule.Rule;

/** What a review's recommendations and actions lack before a step can agree them. */
public final class PlanRequirements {
  /** Describes a plan that an earlier release accepted although it was incomplete. */
  public static final String GAP =
      "Recorded without a complete list of recommendations and actions.";

  /** Describes an action that was added without a measure. */
  public static final String MEASURE_GAP = "Recorded without a measure of success.";

  /** Describes a recommendation that was added without saying how to act on it. */
  public static final String HOW_GAP = "Recorded without saying how practice should change.";

  private static final String REMEDY = "Do this on the case’s Actions and learning tab.";

  private PlanRequirements() {}

  /**
   * Returns the reasons against an outcome of the step. They come under the rule of the first
   * question that the list replaces, or else under the step's, and refuse whatever its level.
   *
   * @param plan the review's own recommendations and actions
   */
  public static List<Reason> of(Step step, String option, ActionPlan plan) {
    if (!step.effect(option).reopens().isEmpty()) {
      return List.of();
    }
    Rule rule =
        replacedQuestion(step)
            .flatMap(PathwayQuestion::rule)
            .orElse(step.rule())
            .at(Enforcement.REFUSE);
    return missing(step, option, plan).stream()
        .map(message -> Reason.of(rule, message).withRemedy(REMEDY))
        .toList();
  }

  /** Returns the gaps that an event can no longer have, because the plan has since filled them. */
  public static Stream<String> filledGaps(JournalEvent event, Assessment assessment) {
    if (event instanceof ActionPlanEvent.ActionAgreed agreed) {
      return assessment
          .plan()
          .action(agreed.action())
          .flatMap(action -> action.impact().measure())
          .map(measure -> MEASURE_GAP)
          .stream();
    }
    return ReviewStepKey.from(event)
        .flatMap(
            key ->
                assessment
                    .step(key.review(), key.step())
                    .filter(step -> step.step().items().makesPlan())
                    .filter(
                        step ->
                            missing(
                                    step.step(),
                                    step.outcome()
                                        .filter(id -> !options(step.step()).isEmpty())
                                        .orElse(""),
                                    assessment.plan().ofReview(key.review()))
                                .isEmpty()))
        .map(step -> GAP)
        .stream();
  }

  private static List<String> missing(Step step, String option, ActionPlan plan) {
    boolean agrees = agrees(step, option);
    if (step.items().fills(StepItems.Makes.RECOMMENDATIONS)) {
      // Those adopted from an earlier report are not this step's.
      return agrees
              && plan.recommendations().stream().allMatch(ActionPlan.Recommendation::fromReport)
          ? List.of("Add the review’s recommendations first.")
          : List.of();
    }
    List<String> missing = new ArrayList<>();
    plan.unanswered()
        .forEach(
            recommendation ->
                missing.add(
                    "Recommendation "
                        + plan.numberOf(recommendation.recommendation())
                        + " needs an action, or a reason for having none."));
    if (agrees && plan.isEmpty()) {
      missing.add("The plan has no actions. Add them first.");
    }
    plan.actions().stream()
        .filter(action -> agrees && action.state().isOpen() && action.impact().measure().isEmpty())
        .forEach(
            action ->
                missing.add("Action " + number(action.action()) + " needs a measure of success."));
    return missing;
  }

  /** Returns the first outcome of a step that agrees the plan; empty if it has no options. */
  public static String agreeingOption(Step step) {
    return options(step).stream().filter(option -> agrees(step, option)).findFirst().orElse("");
  }

  /** The outcomes that agree a plan are those its replaced question was for, or else the first. */
  public static boolean agrees(Step step, String option) {
    Optional<PathwayQuestion> question = replacedQuestion(step);
    if (question.isPresent() && !question.get().onlyFor().isEmpty()) {
      return question.get().onlyFor().contains(option);
    }
    return (question.isPresent() && step instanceof Step.Obligation)
        || options(step).stream().limit(1).allMatch(option::equals);
  }

  private static List<String> options(Step step) {
    if (step instanceof Step.Decision decision) {
      return decision.options().stream().map(DecisionOption::id).toList();
    }
    return step instanceof Step.Obligation duty
        ? duty.answers().stream().map(Option::id).toList()
        : List.of();
  }

  private static Optional<PathwayQuestion> replacedQuestion(Step step) {
    return step.questions().stream().filter(step.items()::replaces).findFirst();
  }

  private static String number(String id) {
    return id.substring(id.lastIndexOf('-') + 1);
  }
}
