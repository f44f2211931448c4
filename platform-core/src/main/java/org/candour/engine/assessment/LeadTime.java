package org.candour.engine.assessment;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.candour.domain.pathway.DeadlineAnchor;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;
import org.candour.domain.pathway.TimeLimit;
import org.candour.domain.pathway.TimeLimitShape;
import org.candour.domain.time.AtInstant;
import org.candour.domain.time.DeadlineCalculation;
import org.candour.domain.time.EventTime;
import org.candour.domain.time.Limit;
import org.candour.domain.time.WorkingCalendar;
import org.candour.engine.assessment.StepStatus.State;

/**
 * Applies lead times ("at least this long before") in the forward direction: the earliest date of a
 * step, given what must precede it.
 */
record LeadTime(ReviewType type, Function<String, StepStatus> steps, WorkingCalendar calendar) {

  /** The earliest date of a step, derived from another step's limit. */
  record EarliestDate(TimeLimit limit, DeadlineCalculation opens, String message, long sequence) {}

  /**
   * Returns the earliest-date constraints on a step. Steps that are not required in this case
   * impose none.
   */
  List<EarliestDate> of(String step, Instant about) {
    if (type.aheadOf(step).isEmpty()) {
      return List.of();
    }
    return type.aheadOf(step).stream()
        .distinct()
        .filter(first -> steps.apply(first.id()).state() != State.NOT_ASKED)
        .flatMap(first -> of(first, step, about))
        .toList();
  }

  /** Returns the limits counted back from later steps, once those have a planned date. */
  List<TimeLimit> countedBack(String step, ReviewJournalIndex review) {
    if (type.impliedLimits(step).isEmpty()) {
      return List.of();
    }
    return type.impliedLimits(step).stream()
        .filter(
            limit ->
                ((TimeLimitShape.Ahead) limit.shape()).anchor()
                        instanceof DeadlineAnchor.StepPlanned stepPlanned
                    && review.planned(stepPlanned.step()).isPresent())
        .toList();
  }

  private Stream<EarliestDate> of(Step first, String step, Instant about) {
    return first.limits().stream()
        .filter(
            limit ->
                limit.shape() instanceof TimeLimitShape.Ahead ahead && isFor(ahead.anchor(), step))
        .map(limit -> opening(first, limit, about));
  }

  private static boolean isFor(DeadlineAnchor anchor, String step) {
    return anchor instanceof DeadlineAnchor.StepPlanned planned && planned.step().equals(step);
  }

  /** Until the earlier step is done, count from today, which is the soonest it can be done. */
  private EarliestDate opening(Step first, TimeLimit limit, Instant about) {
    StepStatus status = steps.apply(first.id());
    Limit gap = ((TimeLimitShape.Ahead) limit.shape()).gap().gap();
    // A lead time is never in hours, so seconds would only make each assessment differ.
    Instant soonest = about.truncatedTo(ChronoUnit.MINUTES);
    EventTime from = status.met().orElse(new AtInstant(soonest));
    DeadlineCalculation opens = gap.from(from, calendar);
    String counted =
        status.met().isPresent()
            ? ". Counted from: “" + first.name() + "”."
            : ". Counted from today, because “" + first.name() + "” has not been recorded.";
    return new EarliestDate(
        limit, opens, "Not before " + opens.displayText() + counted, status.sequence().orElse(0L));
  }
}
