package org.candour.engine.progress;

import java.util.List;
import java.util.Optional;
import org.candour.domain.pathway.DeadlineAnchor;
import org.candour.domain.pathway.ReportTemplate;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;
import org.candour.domain.pathway.TimeLimit;

/**
 * The steps whose deadline says whether a review was on time.
 *
 * @param allNeeded whether one that has no deadline of its own must be completed too
 */
record MeasuredSteps(List<Step> steps, boolean allNeeded) {
  static MeasuredSteps of(ReviewType type) {
    if (!type.measuredBy().isEmpty()) {
      return new MeasuredSteps(
          type.steps().stream().filter(step -> type.measuredBy().contains(step.id())).toList(),
          true);
    }
    List<Step> decisions = List.copyOf(ReviewOutcome.mainDecisions(type));
    List<Step> onClock = onFirstClock(type);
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
