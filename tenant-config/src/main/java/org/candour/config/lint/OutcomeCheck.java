package org.candour.config.lint;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.candour.config.error.FrameworkError.Kind;
import org.candour.domain.framework.Framework;
import org.candour.domain.pathway.PolicyGap;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;
import org.candour.engine.progress.DecidedOpening;

/** Reports each {@link PolicyGap}, a step that an ending drops, and a review that cannot start. */
final class OutcomeCheck implements SemanticChecks.StepCheck {
  @Override
  public void check(Framework framework, ReviewType review, Step step, Violations found) {
    for (PolicyGap gap : PolicyGap.in(review)) {
      if (gap.step().id().equals(step.id())) {
        List<String> option = gap.option().map("options."::concat).stream().toList();
        found.atFirst(option, Kind.GAP, gap.problem(), gap.remedy());
      }
    }
    UnreachableSteps.dropped(review, step)
        .ifPresent(finding -> found.add(Kind.DROPPED_WHEN_CLOSED, step.name(), finding.why()));
    step.opens()
        .flatMap(framework::pathway)
        .ifPresent(next -> opening(framework, review, next, found.in("done by opening")));
    step.decidedAs()
        .ifPresent(outcome -> decided(framework, review, step, outcome, found.in("decided as")));
  }

  private static void decided(
      Framework framework, ReviewType review, Step duty, String outcome, Violations found) {
    String problem =
        "“" + duty.name() + "” cannot open a review that is decided as “" + outcome + "”";
    Optional<ReviewType> next = duty.opens().flatMap(framework::pathway);
    if (next.isEmpty()) {
      found.add(Kind.CANNOT_CARRY_DECISION, problem, "it has no “done by opening”");
    } else if (DecidedOpening.decision(next.get(), outcome).isEmpty()) {
      found.add(
          Kind.CANNOT_CARRY_DECISION,
          problem,
          "that is not an outcome that settles the main decision of “" + next.get().name() + "”");
    } else if (review.steps().stream()
        .noneMatch(
            step -> step instanceof Step.Decision && review.precedes(step.id(), duty.id()))) {
      found.add(Kind.CANNOT_CARRY_DECISION, problem, "it does not follow a decision");
    } else if (DecidedOpening.skipsCompulsoryReview(review, next.get())) {
      found.add(
          Kind.CANNOT_CARRY_DECISION,
          problem,
          "that would skip the first review, which every child’s case must have");
    }
  }

  /** Reviews that start each other could both end without either being held. */
  private static void opening(
      Framework framework, ReviewType review, ReviewType next, Violations found) {
    String problem = "“" + review.name() + "” cannot start “" + next.name() + "”";
    if (next.isMatter() || review.isMatter()) {
      found.add(Kind.CANNOT_START, problem, "both must be reviews of a case");
    } else if (leadsTo(framework, next, review, new HashSet<>())) {
      found.add(Kind.CANNOT_START, problem, "that leads back to it");
    }
  }

  private static boolean leadsTo(
      Framework framework, ReviewType from, ReviewType to, Set<String> seen) {
    return from.id().equals(to.id())
        || (seen.add(from.id())
            && from.steps().stream()
                .flatMap(step -> step.opens().flatMap(framework::pathway).stream())
                .anyMatch(next -> leadsTo(framework, next, to, seen)));
  }
}
