package org.candour.config.lint;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.candour.config.error.FrameworkError.Kind;
import org.candour.domain.body.Seat;
import org.candour.domain.criteria.Criterion;
import org.candour.domain.form.Field;
import org.candour.domain.form.PathwayQuestion;
import org.candour.domain.framework.Constitution;
import org.candour.domain.framework.Framework;
import org.candour.domain.pathway.DecisionOption;
import org.candour.domain.pathway.EscalationPath;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;
import org.candour.domain.pathway.StepGuard;
import org.candour.domain.pathway.WeightedCriterion;
import org.candour.domain.quorum.vote.CastingVote;
import org.candour.domain.quorum.vote.Voting;

/**
 * Reports a condition that no case can satisfy, such as one on a step, option, question, test, seat
 * or escalation level.
 */
final class UnsatisfiableConditionCheck implements SemanticChecks.Check {
  @Override
  public void check(Framework framework, Violations found) {
    SatisfiabilityChecker checker = new SatisfiabilityChecker(framework.facts());
    Predicate<Optional<Criterion>> never =
        when -> when.isPresent() && !checker.isSatisfiable(when.get());
    for (ReviewType review : framework.pathways()) {
      checkReview(review, never, found.in("reviews." + review.id()));
    }
    for (Constitution constitution : framework.bodies().values()) {
      checkBody(constitution, never, found.in("bodies." + constitution.body().id()));
    }
    for (EscalationPath path : framework.escalationPaths().values()) {
      checkEscalation(path, never, found.in("ladders." + path.id()));
    }
  }

  private static void checkBody(
      Constitution constitution, Predicate<Optional<Criterion>> never, Violations found) {
    for (Seat seat : constitution.body().seats()) {
      if (never.test(seat.onlyWhen())) {
        neverApplies(found.in("seats." + seat.id()), "the membership of", seat.name());
      }
    }
    for (Map.Entry<String, Voting> method :
        UnwinnableVoteCheck.votingMethods(constitution).entrySet()) {
      if (method.getValue() instanceof CastingVote vote && never.test(vote.onlyWhen())) {
        Violations inVote = found.in(method.getKey() + ".casting vote");
        neverApplies(inVote, "the casting vote of", constitution.body().name());
      }
    }
  }

  private static void checkEscalation(
      EscalationPath path, Predicate<Optional<Criterion>> never, Violations found) {
    for (int i = 0; i < path.levels().size(); i++) {
      if (path.levels().get(i).routes().stream().anyMatch(route -> never.test(route.onlyWhen()))) {
        neverApplies(found.in("rungs[" + i + "]"), "a stage of", path.name());
      }
    }
    if (path.blocks().stream().anyMatch(block -> never.test(block.unless()))) {
      report(found, "blocks", "the exception to “" + path.name() + "” never applies");
    }
  }

  private static void checkReview(
      ReviewType review, Predicate<Optional<Criterion>> never, Violations found) {
    if (never.test(review.onlyWhen())) {
      report(found, "for", "the review “" + review.name() + "” never applies");
      return;
    }
    for (WeightedCriterion test : review.tests()) {
      if (never.test(Optional.of(test.criterion()))) {
        report(found, "tests", "the criterion “" + test.name() + "” contradicts itself");
      }
    }
    review.prohibits().stream()
        .filter(ban -> never.test(ban.onlyWhen()))
        .forEach(ban -> report(found, "prohibits", "“" + ban.name() + "” is never restricted"));
    for (Step step : review.steps()) {
      Violations inStep = found.in(review, step);
      Criterion reached = new Criterion.All(preconditions(review, step).toList());
      if (never.test(Optional.of(reached))) {
        inStep.atFirst(
            List.of("when", "after"),
            Kind.UNREACHABLE,
            step.name(),
            "no case meets its conditions");
      } else {
        checkParts(
            step,
            when -> never.test(when.map(own -> new Criterion.All(List.of(reached, own)))),
            inStep);
      }
    }
  }

  /** Here a condition never holds if no case that reaches the step meets it. */
  private static void checkParts(
      Step step, Predicate<Optional<Criterion>> never, Violations found) {
    String name = "“" + step.name() + "”";
    for (PathwayQuestion question : step.questions()) {
      if (never.test(question.onlyWhen())) {
        Field field = question.field();
        report(found, "asks." + field.id() + ".when", "“" + field.label() + "” is never asked");
      }
    }
    StepTraversal.limits(
        step,
        (number, limit) -> {
          if (never.test(limit.onlyWhen())) {
            found.atFirst(
                List.of("limits[" + number + "].when", "limits[" + (number - 1) + "].when"),
                Kind.NEVER_HOLDS,
                "a deadline of " + name + " never applies");
          }
        });
    if (step.guard().reasons().stream().anyMatch(reason -> never.test(reason.onlyWhen()))) {
      report(found, "takes a reason", name + " never needs a reason");
    }
    if (step instanceof Step.Decision decision) {
      for (DecisionOption option : decision.options()) {
        if (never.test(option.onlyWhen())) {
          String key = "options." + option.id() + ".when";
          report(found, key, "“" + option.label() + "” can never be chosen");
        }
      }
      if (never.test(decision.businessWhen())) {
        report(found, "business when", name + " never counts as that type of business");
      }
    }
  }

  private static void neverApplies(Violations found, String subject, String name) {
    report(found, "when", subject + " “" + name + "” never applies");
  }

  private static void report(Violations found, String key, String why) {
    found.at(key, Kind.NEVER_HOLDS, why);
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
}
