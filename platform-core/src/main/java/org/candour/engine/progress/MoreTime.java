package org.candour.engine.progress;

import java.time.LocalDate;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.pathway.ReviewType;
import org.candour.pathway.Step;
import org.candour.pathway.TimeLimit;
import org.candour.time.Civil;
import org.candour.time.Reckoning;

/**
 * Calculates the extended date of a limit. Extending a decision also extends everything with the
 * same anchor: its other limits, its endorsements and the steps after it. Target dates do not move
 * with it.
 */
record MoreTime(ReviewType type, ReviewRecord review, Clock clock) {

  /**
   * An extended date.
   *
   * @param how a description of how it came about
   */
  record Given(LocalDate day, String how) {}

  Optional<Given> to(Step step, TimeLimit limit) {
    if (!review.isExtended() || (limit.target() && limit.extension().isEmpty())) {
      return Optional.empty();
    }
    return Stream.concat(itself(step, limit).stream(), withOthers(step, limit))
        .max(Comparator.comparing(Given::day));
  }

  private Optional<Given> itself(Step step, TimeLimit limit) {
    return review
        .extendedTo(step.id(), limit.rule().id().value())
        .map(day -> new Given(day, "Extended to " + Civil.words(day)));
  }

  private Stream<Given> withOthers(Step step, TimeLimit limit) {
    return type.steps().stream()
        .filter(
            first -> first instanceof Step.Decision && type.from(first.id()).contains(step.id()))
        .flatMap(
            first ->
                first.limits().stream()
                    .filter(other -> other.extension().isPresent() && !other.equals(limit))
                    .filter(other -> sameClock(other, limit))
                    .flatMap(other -> with(first, other, limit).stream()));
  }

  private static boolean sameClock(TimeLimit one, TimeLimit other) {
    return one.shape().lastDay()
        && other.shape().lastDay()
        && one.shape().anchors().equals(other.shape().anchors());
  }

  /** Moves the limit by as many working days as the other one was extended. */
  private Optional<Given> with(Step first, TimeLimit other, TimeLimit limit) {
    return review
        .extendedTo(first.id(), other.rule().id().value())
        .flatMap(
            until ->
                closes(other)
                    .filter(was -> until.isAfter(was.day()))
                    .flatMap(was -> closes(limit).map(its -> later(its, was.day(), until))))
        .map(
            day ->
                new Given(
                    day,
                    "Moved to "
                        + Civil.words(day)
                        + ", because “"
                        + first.name()
                        + "” was given more time"));
  }

  private Optional<Reckoning> closes(TimeLimit limit) {
    return clock.reckon(limit, Optional.empty()).closes();
  }

  private LocalDate later(Reckoning its, LocalDate was, LocalDate until) {
    int more =
        (int) was.plusDays(1).datesUntil(until.plusDays(1)).filter(clock.calendar()::works).count();
    return clock.calendar().after(its.day(), more);
  }
}
