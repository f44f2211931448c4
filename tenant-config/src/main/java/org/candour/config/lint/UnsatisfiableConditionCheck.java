package org.candour.config.lint;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.candour.config.error.FrameworkError.Kind;
import org.candour.config.lint.SemanticChecks.Violation;
import org.candour.domain.criteria.Criterion;
import org.candour.domain.framework.Constitution;
import org.candour.domain.framework.Framework;
import org.candour.domain.pathway.EscalationPath;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;
import org.candour.domain.pathway.StepGuard;

/**
 * Reports a condition that no case can satisfy, such as one on a step, option, question, test, seat
 * or escalation level.
 */
final class UnsatisfiableConditionCheck implements SemanticChecks.Check {
  @Override
  public Stream<Violation> of(Framework framework) {
    SatisfiabilityChecker checker = new SatisfiabilityChecker(framework.facts());
    return Stream.of(
            framework.pathways().stream().flatMap(review -> of(checker, review)),
            framework.bodies().values().stream()
                .flatMap(constitution -> seats(checker, constitution)),
            framework.bodies().values().stream()
                .flatMap(constitution -> casting(checker, constitution)),
            framework.escalationPaths().values().stream().flatMap(path -> of(checker, path)))
        .flatMap(found -> found);
  }

  private static Stream<Violation> casting(
      SatisfiabilityChecker checker, Constitution constitution) {
    return ConditionalCastingVotes.of(constitution)
        .flatMap(
            condition ->
                checkCondition(
                    checker,
                    Optional.of(condition.when()),
                    condition.path(),
                    "the casting vote of “" + constitution.body().name() + "”"));
  }

  private static Stream<Violation> of(
      SatisfiabilityChecker checker, EscalationPath escalationPath) {
    String path = "ladders." + escalationPath.id();
    Stream<Violation> levelViolations =
        IntStream.range(0, escalationPath.levels().size())
            .boxed()
            .flatMap(
                i ->
                    escalationPath.levels().get(i).routes().stream()
                        .flatMap(
                            route ->
                                checkCondition(
                                    checker,
                                    route.onlyWhen(),
                                    path + ".rungs[" + i + "]",
                                    "a stage of “" + escalationPath.name() + "”")));
    return Stream.concat(
        levelViolations,
        escalationPath.blocks().stream()
            .filter(block -> block.unless().map(c -> !checker.isSatisfiable(c)).orElse(false))
            .map(
                block ->
                    found(
                        path + ".blocks",
                        path,
                        "the exception to “" + escalationPath.name() + "” never applies")));
  }

  private static Stream<Violation> of(SatisfiabilityChecker checker, ReviewType review) {
    String path = "reviews." + review.id();
    Stream<Violation> tests =
        review.tests().stream()
            .filter(t -> !checker.isSatisfiable(t.criterion()))
            .map(
                t ->
                    found(
                        path + ".tests",
                        path,
                        "the criterion “" + t.name() + "” contradicts itself"));
    return review.onlyWhen().map(c -> !checker.isSatisfiable(c)).orElse(false)
        ? Stream.of(found(path + ".for", path, "the review “" + review.name() + "” never applies"))
        : Stream.of(
                tests,
                prohibited(checker, review, path),
                review.steps().stream().flatMap(s -> of(checker, review, s)))
            .flatMap(found -> found);
  }

  private static Stream<Violation> prohibited(
      SatisfiabilityChecker checker, ReviewType review, String path) {
    return review.prohibits().stream()
        .filter(
            prohibition -> prohibition.onlyWhen().map(c -> !checker.isSatisfiable(c)).orElse(false))
        .map(
            prohibition ->
                found(
                    path + ".prohibits", path, "“" + prohibition.name() + "” is never restricted"));
  }

  private static Stream<Violation> of(SatisfiabilityChecker checker, ReviewType review, Step step) {
    String path = StepTraversal.path(review, step);
    Criterion whole = SatisfiabilityChecker.allOf(preconditions(review, step));
    if (!checker.isSatisfiable(whole)) {
      return Stream.of(
          new Violation(
              List.of(path + ".when", path + ".after", path),
              Kind.UNREACHABLE,
              List.of(step.name(), "no case meets its conditions")));
    }
    Stream<Violation> questions =
        step.questions().stream()
            .filter(
                question ->
                    question
                        .onlyWhen()
                        .map(c -> !isSatisfiableWith(checker, whole, c))
                        .orElse(false))
            .map(
                question ->
                    found(
                        path + ".asks." + question.field().id() + ".when",
                        path,
                        "“" + question.field().label() + "” is never asked"));
    Stream<Violation> parts =
        Stream.of(
                questions,
                limits(checker, review, step, whole),
                reasons(checker, step, path, whole))
            .flatMap(found -> found);
    return step instanceof Step.Decision decision
        ? Stream.of(
                parts,
                options(checker, decision, path, whole),
                business(checker, decision, path, whole))
            .flatMap(found -> found)
        : parts;
  }

  private static Stream<Violation> limits(
      SatisfiabilityChecker checker, ReviewType review, Step step, Criterion whole) {
    String path = StepTraversal.path(review, step);
    return StepTraversal.limits(
        step,
        (number, limit) ->
            limit.onlyWhen().filter(c -> !isSatisfiableWith(checker, whole, c)).stream()
                .map(
                    c ->
                        new Violation(
                            List.of(
                                path + ".limits[" + number + "].when",
                                path + ".limits[" + (number - 1) + "].when",
                                path),
                            Kind.NEVER_HOLDS,
                            List.of("a deadline of “" + step.name() + "” never applies"))));
  }

  private static Stream<Violation> reasons(
      SatisfiabilityChecker checker, Step step, String path, Criterion whole) {
    return step.guard().reasons().stream()
        .filter(
            reason ->
                reason.onlyWhen().filter(c -> !isSatisfiableWith(checker, whole, c)).isPresent())
        .map(
            reason ->
                found(
                    path + ".takes a reason", path, "“" + step.name() + "” never needs a reason"));
  }

  private static Stream<Violation> business(
      SatisfiabilityChecker checker, Step.Decision decision, String path, Criterion whole) {
    return decision.businessWhen().filter(c -> !isSatisfiableWith(checker, whole, c)).stream()
        .map(
            c ->
                found(
                    path + ".business when",
                    path,
                    "“" + decision.name() + "” never counts as that type of business"));
  }

  private static Stream<Violation> options(
      SatisfiabilityChecker checker, Step.Decision decision, String path, Criterion whole) {
    return decision.options().stream()
        .filter(o -> o.onlyWhen().map(c -> !isSatisfiableWith(checker, whole, c)).orElse(false))
        .map(
            o ->
                found(
                    path + ".options." + o.id() + ".when",
                    path,
                    "“" + o.label() + "” can never be chosen"));
  }

  /** Returns the conditions of the review, of the step and of the options that lead to the step. */
  private static Stream<Criterion> preconditions(ReviewType review, Step step) {
    return Stream.of(
            review.onlyWhen().stream(),
            step.guard().onlyWhen().stream(),
            step.guard().after().stream().flatMap(after -> chosen(review, after).stream()))
        .flatMap(c -> c);
  }

  private static Optional<Criterion> chosen(ReviewType review, StepGuard.After after) {
    List<Optional<Criterion>> conditions =
        review.step(after.step()).stream()
            .filter(Step.Decision.class::isInstance)
            .flatMap(s -> ((Step.Decision) s).options().stream())
            .filter(o -> after.outcomes().contains(o.id()))
            .map(o -> o.onlyWhen())
            .toList();
    return conditions.isEmpty() || conditions.contains(Optional.<Criterion>empty())
        ? Optional.empty()
        : Optional.of(new Criterion.Any(conditions.stream().flatMap(Optional::stream).toList()));
  }

  private static boolean isSatisfiableWith(
      SatisfiabilityChecker checker, Criterion whole, Criterion more) {
    return checker.isSatisfiable(SatisfiabilityChecker.allOf(Stream.of(whole, more)));
  }

  private static Stream<Violation> checkCondition(
      SatisfiabilityChecker checker, Optional<Criterion> when, String path, String subject) {
    return when
        .filter(c -> !checker.isSatisfiable(c))
        .map(c -> found(path + ".when", path, subject + " never applies"))
        .stream();
  }

  private static Violation found(String path, String above, String why) {
    return new Violation(List.of(path, above), Kind.NEVER_HOLDS, List.of(why));
  }

  private static Stream<Violation> seats(SatisfiabilityChecker checker, Constitution constitution) {
    String path = "bodies." + constitution.body().id() + ".seats.";
    return constitution.body().seats().stream()
        .flatMap(
            seat ->
                checkCondition(
                    checker,
                    seat.onlyWhen(),
                    path + seat.id(),
                    "the membership of “" + seat.name() + "”"));
  }
}
