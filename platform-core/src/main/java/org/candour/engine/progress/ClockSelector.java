package org.candour.engine.progress;

import java.time.Instant;
import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.candour.domain.pathway.DeadlineAnchor;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;
import org.candour.domain.pathway.TimeLimitShape;
import org.candour.domain.time.DueDates;
import org.candour.domain.time.EventTime;
import org.candour.domain.time.LondonTime;
import org.candour.domain.time.Months;
import org.candour.engine.assessment.ReviewEnding;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepDeadline;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.progress.StatutoryClock.Mark;

/**
 * Finds the statutory clock that is running in a review. A clock runs until all its steps are
 * completed, and counts down to the longest of their time limits. While one of those has no start
 * date, the longest is not known, so an outstanding step's limit is shown under its own name.
 */
record ClockSelector(ReviewStatus review, Instant now) {
  private static final Comparator<StepDeadline> BINDING_THEN_LONGEST =
      Comparator.comparing((StepDeadline due) -> !due.target())
          .thenComparingLong(ClockSelector::span);

  /** Returns the first clock, in framework order, that has started and not stopped. */
  Optional<StatutoryClock> running() {
    List<Step> all = review.type().steps();

    int from = 0;
    for (Map.Entry<String, List<Step>> clock :
        PathwayOutline.of(review.type()).clocks().entrySet()) {
      List<Step> steps = clock.getValue();
      int until = Math.max(from, review.type().positionOf(steps.get(steps.size() - 1).id()) + 1);
      List<Step> covered = all.subList(from, until);
      List<StepStatus> statuses = review.statusesOf(steps);
      boolean undated = statuses.stream().anyMatch(ClockSelector::lacksStartDate);
      List<StepStatus> outstanding = statuses.stream().filter(status -> !status.isDone()).toList();
      Optional<StepDeadline> deadline =
          outstanding.isEmpty() ? Optional.empty() : deadline(undated ? outstanding : statuses);
      if (deadline.isPresent()) {
        String caption = undated ? ownCaption(deadline.get()) : clock.getKey();
        return Optional.of(clock(caption, undated ? List.of() : steps, deadline.get(), covered));
      }
      from = until;
    }
    return Optional.empty();
  }

  /** Returns the clock of these steps, whether or not it has stopped; empty until it starts. */
  Optional<StatutoryClock> started(String caption, List<Step> steps) {
    return deadline(review.statusesOf(steps))
        .map(deadline -> clock(caption, steps, deadline, steps));
  }

  /** Returns the steps of each clock, by its caption. */
  static Map<String, List<Step>> clocks(ReviewType type) {
    Map<String, List<Step>> clocks = new LinkedHashMap<>();
    for (Step step : type.steps()) {
      step.labels()
          .clock()
          .ifPresent(caption -> clocks.computeIfAbsent(caption, c -> new ArrayList<>()).add(step));
    }
    if (clocks.isEmpty() && !StageCalculator.declaresStages(type) && type.measuredBy().isEmpty()) {
      return inferredClocks(type);
    }
    Map<String, List<Step>> all = new LinkedHashMap<>();
    List<Step> measured = MeasuredSteps.of(type).lackingClock();
    if (!measured.isEmpty() && !type.isMatter() && !type.isAssurance()) {
      all.put(
          measured.stream().allMatch(Step.Decision.class::isInstance)
              ? "Decision due"
              : "Outcome due",
          measured);
    }
    clocks.forEach(
        (caption, steps) ->
            all.merge(
                caption,
                steps,
                (first, more) -> Stream.concat(first.stream(), more.stream()).toList()));
    return all;
  }

  /**
   * Infers the clocks of a framework that names neither stages nor clocks: one from the referral to
   * the decision and its notices, and one of several months from the decision.
   */
  private static Map<String, List<Step>> inferredClocks(ReviewType type) {
    List<Step.Decision> decisions = ReviewOutcome.mainDecisions(type);
    List<Step> following =
        type.steps().stream()
            .filter(step -> decisions.stream().anyMatch(d -> type.from(d.id()).contains(step.id())))
            .toList();
    Map<String, List<Step>> clocks = new LinkedHashMap<>();
    clocks.put("Outcome due", withLimit(following, ClockSelector::countsFromStart));
    clocks.put("Review due", withLimit(following, ClockSelector::countsMonthsFromStep));
    clocks.values().removeIf(List::isEmpty);
    return clocks;
  }

  private static List<Step> withLimit(List<Step> steps, Predicate<TimeLimitShape> condition) {
    return steps.stream()
        .filter(step -> step.limits().stream().anyMatch(limit -> condition.test(limit.shape())))
        .toList();
  }

  static boolean countsFromStart(TimeLimitShape shape) {
    return shape.hasDeadline()
        && !(shape instanceof TimeLimitShape.Again)
        && shape.anchors().stream()
            .anyMatch(
                a -> a instanceof DeadlineAnchor.Referral || a instanceof DeadlineAnchor.FactDate);
  }

  static boolean countsMonthsFromStep(TimeLimitShape shape) {
    return shape instanceof TimeLimitShape.Within within
        && within.limit() instanceof Months months
        && months.count() > 1
        && within.anchor() instanceof DeadlineAnchor.StepMet;
  }

  /** Whether one of a step's limits counts from a date of the case that is not known. */
  private static boolean lacksStartDate(StepStatus status) {
    return status.due().stream()
        .filter(due -> due.dueBefore().isEmpty() && !due.target())
        .anyMatch(
            due ->
                status.step().limits().stream()
                    .filter(limit -> limit.rule().id().equals(due.rule().id()))
                    .anyMatch(limit -> countsFromStart(limit.shape())));
  }

  private String ownCaption(StepDeadline deadline) {
    Step step = review.type().step(deadline.step()).orElseThrow();
    return step.labels().milestone().orElse("“" + step.taskName() + "”") + " due";
  }

  /** Prefers a binding limit to a target. Empty if the clock has not started. */
  private static Optional<StepDeadline> deadline(List<StepStatus> steps) {
    return steps.stream()
        .flatMap(status -> status.due().stream())
        .filter(
            due -> due.calculation().isPresent() && due.dueBefore().isPresent() && span(due) >= 0)
        .max(BINDING_THEN_LONGEST);
  }

  static List<ClockSpan> spans(ReviewStatus review) {
    List<ClockSpan> spans = new ArrayList<>();
    for (List<Step> clock : PathwayOutline.of(review.type()).clocks().values()) {
      List<StepStatus> steps = review.statusesOf(clock);
      LocalDate last =
          steps.stream()
              .flatMap(step -> step.met().stream())
              .map(EventTime::day)
              .max(Comparator.naturalOrder())
              .orElse(review.ended().map(ReviewEnding::when).orElse(review.opened()).day());
      Optional<LocalDate> stopped =
          Optional.of(last).filter(day -> steps.stream().allMatch(StepStatus::isDone));
      deadline(steps)
          .map(ClockSelector::scale)
          .filter(scale -> scale.unit() != StatutoryClock.Unit.WORKING_DAY)
          .ifPresent(scale -> spans.add(new ClockSpan(scale.due(), stopped)));
    }
    return spans;
  }

  private static ClockScale scale(StepDeadline deadline) {
    return ClockScale.of(deadline.calculation().orElseThrow(), deadline.day().orElseThrow());
  }

  private static long span(StepDeadline due) {
    return ChronoUnit.DAYS.between(
        due.calculation().orElseThrow().anchor().day(), due.policyDay().orElseThrow());
  }

  private StatutoryClock clock(
      String caption, List<Step> steps, StepDeadline deadline, List<Step> covered) {
    ClockScale scale = scale(deadline);
    LocalDate today = LondonTime.dayOf(now);
    return new StatutoryClock(
        caption,
        steps.stream().map(Step::id).toList(),
        deadline,
        scale.start(),
        scale.firstDay(),
        scale.due(),
        scale.unit(),
        scale.length(),
        scale.position(today),
        scale.elapsed(today),
        DueDates.hasPassed(deadline.dueBefore().orElseThrow(), now),
        marks(covered, scale));
  }

  private List<Mark> marks(List<Step> covered, ClockScale scale) {
    List<Mark> marks = new ArrayList<>();
    for (StepStatus step : review.statusesOf(covered)) {
      mark(step, scale).ifPresent(marks::add);
    }
    marks.sort(Comparator.comparing(Mark::day));
    return List.copyOf(marks);
  }

  private static Optional<Mark> mark(StepStatus step, ClockScale scale) {
    Optional<String> label = step.step().labels().milestone();
    if (label.isEmpty() || step.state() == StepStatus.State.NOT_ASKED) {
      return Optional.empty();
    }
    return step.planned()
        .map(EventTime::day)
        .or(
            () ->
                step.due().stream()
                    .filter(due -> due.day().isPresent())
                    .min(
                        Comparator.comparing(StepDeadline::target)
                            .thenComparing(StepDeadline.SOONEST))
                    .flatMap(StepDeadline::day))
        .filter(day -> !day.isBefore(scale.start()) && !day.isAfter(scale.due()))
        .map(day -> new Mark(label.get(), step.step().id(), day, scale.offset(day), step.isDone()));
  }
}
