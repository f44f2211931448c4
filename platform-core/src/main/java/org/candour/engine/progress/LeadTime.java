package org.candour.engine.progress;

import java.time.Instant;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.candour.engine.progress.StepStanding.State;
import org.candour.pathway.Anchor;
import org.candour.pathway.ReviewType;
import org.candour.pathway.Shape;
import org.candour.pathway.Step;
import org.candour.pathway.TimeLimit;
import org.candour.time.At;
import org.candour.time.Reckoning;
import org.candour.time.When;
import org.candour.time.WorkingCalendar;

/**
 * Applies lead times ("at least this long before") in the forward direction: the earliest date of a
 * step, given what must precede it.
 */
record LeadTime(ReviewType type, Function<String, StepStanding> steps, WorkingCalendar calendar) {

  /** The earliest date of a step, derived from another step's limit. */
  record Opening(TimeLimit limit, Reckoning opens, String says, long place) {}

  /**
   * Returns the earliest-date constraints on a step. Steps that are not required in this case
   * impose none.
   */
  List<Opening> of(String step, Instant about) {
    return type.aheadOf(step).stream()
        .distinct()
        .filter(first -> steps.apply(first.id()).state() != State.NOT_ASKED)
        .flatMap(first -> of(first, step, about))
        .toList();
  }

  /** Returns the limits counted back from later steps, once those have a planned date. */
  List<TimeLimit> countedBack(String step, ReviewRecord review) {
    return type.countedBack(step).stream()
        .filter(
            limit ->
                ((Shape.Ahead) limit.shape()).anchor() instanceof Anchor.StepPlanned its
                    && review.planned(its.step()).isPresent())
        .toList();
  }

  private Stream<Opening> of(Step first, String step, Instant about) {
    return first.limits().stream()
        .filter(limit -> limit.shape() instanceof Shape.Ahead its && isFor(its.anchor(), step))
        .map(limit -> opening(first, limit, about));
  }

  private static boolean isFor(Anchor anchor, String step) {
    return anchor instanceof Anchor.StepPlanned planned && planned.step().equals(step);
  }

  /** Until the earlier step is done, count from today, which is the soonest it can be done. */
  private Opening opening(Step first, TimeLimit limit, Instant about) {
    StepStanding standing = steps.apply(first.id());
    When from = standing.met().orElse(new At(about));
    Reckoning opens = ((Shape.Ahead) limit.shape()).gap().gap().from(from, calendar);
    String counted =
        standing.met().isPresent()
            ? ". Counted from: “" + first.name() + "”."
            : ". Counted from today, because “" + first.name() + "” has not been recorded.";
    return new Opening(
        limit, opens, "Not before " + opens.words() + counted, standing.place().orElse(0L));
  }
}
