package org.candour.engine.calendar;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.candour.domain.time.DeadlineCalculation;
import org.candour.domain.time.LondonTime;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.ClosureCap;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepDeadline;
import org.candour.engine.assessment.StepStatus;

/**
 * A step that falls due sooner than its prerequisite. Using all the time allowed for the first
 * makes the second late.
 *
 * @param first the prerequisite's deadline
 * @param next the dependent step's deadline
 */
public record DeadlineOrderConflict(StepDeadline first, StepDeadline next) {

  /** Returns the conflicts in {@code after} that were not in {@code before}. */
  static List<DeadlineOrderConflict> introducedBetween(Assessment before, Assessment after) {
    List<DeadlineOrderConflict> current = in(after).toList();
    if (current.isEmpty()) {
      return current;
    }
    Set<List<String>> previous = new HashSet<>();
    in(before).forEach(deadlineOrderConflict -> previous.add(deadlineOrderConflict.key()));
    return current.stream()
        .filter(deadlineOrderConflict -> !previous.contains(deadlineOrderConflict.key()))
        .toList();
  }

  private List<String> key() {
    return List.of(first.review(), first.step(), next.step());
  }

  private static Stream<DeadlineOrderConflict> in(Assessment assessment) {
    return assessment.all().stream().flatMap(DeadlineOrderConflict::in);
  }

  private static Stream<DeadlineOrderConflict> in(ReviewStatus review) {
    List<DeadlineOrderConflict> all = new ArrayList<>();
    Map<String, Set<String>> waits = new HashMap<>();
    for (StepStatus step : review.steps()) {
      effectiveDeadline(step).ifPresent(first -> soonest(review, first, waits).ifPresent(all::add));
    }
    return all.stream();
  }

  /** Finds the dependent step that is due soonest, if it is due before this one. */
  private static Optional<DeadlineOrderConflict> soonest(
      ReviewStatus review, StepDeadline first, Map<String, Set<String>> waits) {
    return review.due().stream()
        .filter(DeadlineOrderConflict::isBinding)
        .filter(next -> before(next).isBefore(before(first)))
        .filter(
            next ->
                waits
                    .computeIfAbsent(
                        next.step(), step -> ClosureCap.prerequisites(review.type(), step))
                    .contains(first.step()))
        .min(Comparator.comparing(DeadlineOrderConflict::before))
        .map(next -> new DeadlineOrderConflict(first, next));
  }

  /**
   * Returns a step's effective deadline: its earliest limit, taking the latest agency if each
   * agency owes it.
   */
  private static Optional<StepDeadline> effectiveDeadline(StepStatus step) {
    Map<String, StepDeadline> byOwner = new TreeMap<>();
    step.due().stream()
        .filter(DeadlineOrderConflict::isBinding)
        .forEach(due -> byOwner.merge(due.responsibleParty(), due, DeadlineOrderConflict::sooner));
    return byOwner.values().stream().max(Comparator.comparing(DeadlineOrderConflict::before));
  }

  private static StepDeadline sooner(StepDeadline stepDeadline, StepDeadline other) {
    return before(other).isBefore(before(stepDeadline)) ? other : stepDeadline;
  }

  /** Target dates cannot make anything late. */
  private static boolean isBinding(StepDeadline due) {
    return due.isOpen() && !due.target() && due.dueBefore().isPresent();
  }

  private static Instant before(StepDeadline due) {
    return due.uncapped()
        .map(DeadlineCalculation::tooLateFrom)
        .orElseGet(due.dueBefore()::orElseThrow);
  }

  /** Describes the conflict, for a preview. */
  public String message() {
    return "“"
        + first.stepName()
        + "” would be due by "
        + first.uncapped().map(DeadlineCalculation::date).orElseGet(() -> formatDueDate(first))
        + ". “"
        + next.stepName()
        + "” cannot start until then, but is due by "
        + formatDueDate(next)
        + first
            .uncapped()
            .map(
                moved ->
                    ". “"
                        + first.stepName()
                        + "” will be held at "
                        + first.day().map(LondonTime::format).orElse(""))
            .orElse("");
  }

  private static String formatDueDate(StepDeadline due) {
    return due.calculation()
        .filter(
            deadlineCalculation ->
                deadlineCalculation.limit().endsAtExactTime() && due.extendedFrom().isEmpty())
        .map(DeadlineCalculation::date)
        .or(() -> due.day().map(LondonTime::format))
        .orElse("");
  }
}
