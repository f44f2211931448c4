package org.candour.domain.pathway;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.domain.form.PathwayQuestion;
import org.candour.domain.rule.Reason;

/**
 * A place where a policy would end a review with work owed, or sign off a document without naming
 * it. A stored policy may have one, so it is not a validation error.
 *
 * @param option the id of the option that leaves work owed; empty for a sign-off
 */
public record PolicyGap(Step step, Optional<String> option, String problem, String remedy) {
  private record Found(List<PolicyGap> all) {}

  public static List<PolicyGap> in(ReviewType type) {
    return type.derivedFromSteps(
            Found.class, () -> new Found(Stream.concat(outcomes(type), signOffs(type)).toList()))
        .all();
  }

  public Reason reason() {
    return Reason.input("text", problem).withRemedy(remedy);
  }

  private static Stream<PolicyGap> outcomes(ReviewType type) {
    return type.steps().stream()
        .flatMap(
            step ->
                step instanceof Step.Decision decision && !type.isMatter()
                    ? decision.options().stream().flatMap(o -> of(type, decision, o).stream())
                    : Stream.empty());
  }

  private static Optional<PolicyGap> of(
      ReviewType type, Step.Decision decision, DecisionOption option) {
    String problem;
    String remedy;
    if (option.holdsReview() && !hasOwnWork(type, decision, option)) {
      problem = "counts as a review, but leads to no work on one.";
      remedy =
          option.effect().equals(OutcomeEffect.none())
              ? "Add the review’s steps after it, or have it start another type of review."
              : "Have it go on to the review’s steps, instead of ending the review or going back.";
    } else if (decision.recommends()
        && !option.goesBack()
        && !reachesDecision(type, decision, option)
        && decision.options().stream().anyMatch(other -> reachesDecision(type, decision, other))) {
      problem = "is only a recommendation, but no decision follows it.";
      remedy = "Add a decision after it, or have it go back.";
    } else {
      return Optional.empty();
    }
    String subject = "In “%s”, the outcome “%s” of “%s” ";
    return Optional.of(
        new PolicyGap(
            decision,
            Optional.of(option.id()),
            subject.formatted(type.name(), option.label(), decision.name()) + problem,
            remedy));
  }

  /** A step that follows every outcome, such as telling the referrer, is not the review's work. */
  private static boolean hasOwnWork(ReviewType type, Step.Decision decision, DecisionOption held) {
    List<DecisionOption> others =
        decision.options().stream().filter(o -> !o.holdsReview() && !o.goesBack()).toList();
    return after(type, decision, held)
        .anyMatch(
            step ->
                isAlwaysReviewWork(step)
                    || (decision.recommends() && !(step instanceof Step.Obligation))
                    || others.isEmpty()
                    || others.stream()
                        .anyMatch(other -> after(type, decision, other).noneMatch(step::equals)));
  }

  /** A recommendation that never reaches one is for a decision maker outside the review. */
  private static boolean reachesDecision(ReviewType type, Step decision, DecisionOption option) {
    return !after(type, decision, option).allMatch(Step.Obligation.class::isInstance);
  }

  private static boolean isAlwaysReviewWork(Step step) {
    return step.opens().isPresent()
        || step.signsOffDocument()
        || PublicationRules.of(step).isPresent();
  }

  /** Returns the steps that are still asked for after an option. */
  private static Stream<Step> after(ReviewType type, Step decision, DecisionOption option) {
    return type.steps().stream()
        .filter(step -> !option.goesBack() && type.precedes(decision.id(), step.id()))
        .filter(step -> !option.effect().closes() || step.guard().evenWhenClosed())
        .filter(step -> !step.isReplaced())
        .filter(step -> StepGraph.follows(type, step, decision, option.id()));
  }

  private static Stream<PolicyGap> signOffs(ReviewType type) {
    return ReviewDocument.of(type).stream()
        .flatMap(
            document ->
                document.undeclaredSignOffs().stream()
                    .filter(
                        step ->
                            document.signOffs().isEmpty()
                                || step.questions().stream().anyMatch(PathwayQuestion::isUpload))
                    .map(
                        step ->
                            new PolicyGap(
                                step,
                                Optional.empty(),
                                "In “%s”, “%s” approves “%s” for publication, but does not sign off a version of it."
                                    .formatted(type.name(), step.name(), document.name()),
                                "Replace it with a step that signs off that document.")));
  }
}
