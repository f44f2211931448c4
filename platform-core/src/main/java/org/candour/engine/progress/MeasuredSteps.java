package org.candour.engine.progress;

import java.util.List;
import java.util.Optional;
import org.candour.domain.pathway.DeadlineAnchor;
import org.candour.domain.pathway.PublicationRules;
import org.candour.domain.pathway.ReportTemplate;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;
import org.candour.domain.pathway.TimeLimit;

/**
 * The steps whose deadline says whether a review was on time. They end at the decision or its
 * sending, whatever the policy names, so that a slow review never makes a prompt decision late.
 *
 * @param allNeeded whether one that has no deadline of its own must be completed too
 */
record MeasuredSteps(List<Step> steps, boolean allNeeded) {
  static MeasuredSteps of(ReviewType type) {
    List<Step> decisions = List.copyOf(ReviewOutcome.mainDecisions(type));
    if (!type.measuredBy().isEmpty()) {
      List<Step> declared =
          type.steps().stream()
              .filter(step -> type.measuredBy().contains(step.id()))
              .filter(step -> !isLaterWork(type, step))
              .toList();
      return declared.isEmpty()
          ? new MeasuredSteps(decisions, false)
          : new MeasuredSteps(declared, true);
    }

    List<Step> onClock =
        onFirstClock(type).stream().filter(step -> !isLaterWork(type, step)).toList();
    List<String> sendings = type.report().map(ReportTemplate::sentAt).orElse(List.of());
    // Released policies rely on their first clock, which must not set a decision's deadline aside.
    boolean clockApplies =
        decisions.stream().noneMatch(MeasuredSteps::hasDeadline)
            || onClock.stream()
                .anyMatch(
                    step ->
                        decisions.contains(step)
                            || recommends(step)
                            || sendings.contains(step.id()));
    return clockApplies && !onClock.isEmpty()
        ? new MeasuredSteps(onClock, true)
        : new MeasuredSteps(decisions, false);
  }

  /** Whether a step carries a decision out, instead of leading to it or sending it. */
  private static boolean isLaterWork(ReviewType type, Step step) {
    List<Step.Decision> decisions = ReviewOutcome.mainDecisions(type);
    if (decisions.isEmpty() || decisions.stream().anyMatch(step::equals)) {
      return false;
    }
    return PublicationRules.of(step).isPresent()
        || (decisions.stream().anyMatch(decision -> follows(type, step, decision))
            && !isSending(type, step, decisions));
  }

  /** A notice that only some outcomes need must come straight after the decision. */
  private static boolean isSending(ReviewType type, Step step, List<Step.Decision> decisions) {
    if (step.limits().stream()
        .anyMatch(limit -> ClockSelector.countsMonthsFromStep(limit.shape()))) {
      return false;
    }
    List<String> ids = decisions.stream().map(Step::id).toList();
    boolean notice = step instanceof Step.Obligation duty && !duty.recipients().isEmpty();
    return (notice && step.guard().prerequisites().allMatch(after -> ids.contains(after.step())))
        || type.steps().stream()
            .filter(earlier -> follows(type, step, earlier))
            .noneMatch(
                earlier -> PublicationRules.of(earlier).isPresent() || needsOutcome(earlier, ids));
  }

  private static boolean needsOutcome(Step step, List<String> decisions) {
    return step.guard()
        .prerequisites()
        .anyMatch(after -> decisions.contains(after.step()) && !after.outcomes().isEmpty());
  }

  /** A step follows itself too. */
  private static boolean follows(ReviewType type, Step step, Step earlier) {
    return type.from(earlier.id()).contains(step.id());
  }

  private static List<Step> onFirstClock(ReviewType type) {
    Optional<String> first =
        type.steps().stream().flatMap(step -> step.labels().clock().stream()).findFirst();
    return type.steps().stream()
        .filter(step -> first.isPresent() && step.labels().clock().equals(first))
        .toList();
  }

  private static boolean recommends(Step step) {
    return step instanceof Step.Decision decision && decision.recommends();
  }

  private static boolean hasDeadline(Step step) {
    return step.limits().stream().anyMatch(limit -> !limit.target() && limit.shape().hasDeadline());
  }

  /** Returns those that have a period to count down, unless the framework gives them a clock. */
  List<Step> lackingClock() {
    if (steps.stream().anyMatch(step -> step.labels().clock().isPresent())) {
      return List.of();
    }
    return steps.stream()
        .filter(step -> step.limits().stream().anyMatch(MeasuredSteps::countsDown))
        .toList();
  }

  private static boolean countsDown(TimeLimit limit) {
    return !limit.target()
        && limit.shape().hasDeadline()
        && limit.shape().anchors().stream().noneMatch(DeadlineAnchor.NextMeeting.class::isInstance);
  }
}
