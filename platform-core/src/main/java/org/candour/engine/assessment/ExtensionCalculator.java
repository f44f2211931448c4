package org.candour.engine.assessment;

import java.time.LocalDate;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;
import org.candour.domain.pathway.TimeLimit;
import org.candour.domain.time.DeadlineCalculation;
import org.candour.domain.time.LondonTime;

/**
 * Calculates the extended date of a limit. Extending a decision also extends everything with the
 * same anchor: its other limits, its endorsements and the steps after it. Target dates do not move
 * with it.
 *
 * @param before the entry from which extensions are ignored
 */
record ExtensionCalculator(
    ReviewType type, ReviewJournalIndex review, TimeLimitCalculator clock, long before) {

  /**
   * An extended date.
   *
   * @param how a description of how it came about
   */
  record ExtendedDate(LocalDate day, String how) {}

  Optional<ExtendedDate> to(Step step, TimeLimit limit) {
    if (!review.isExtended() || (limit.target() && limit.extension().isEmpty())) {
      return Optional.empty();
    }
    return Stream.concat(direct(step, limit).stream(), inherited(step, limit))
        .max(Comparator.comparing(ExtendedDate::day));
  }

  private Optional<ExtendedDate> direct(Step step, TimeLimit limit) {
    return review
        .extendedTo(step.id(), limit.rule().id().value(), before)
        .map(day -> new ExtendedDate(day, "Extended to " + LondonTime.format(day)));
  }

  private Stream<ExtendedDate> inherited(Step step, TimeLimit limit) {
    return type.steps().stream()
        .filter(
            first -> first instanceof Step.Decision && type.from(first.id()).contains(step.id()))
        .flatMap(
            first ->
                first.limits().stream()
                    .filter(other -> other.extension().isPresent() && !other.equals(limit))
                    .filter(other -> sharesAnchor(other, limit))
                    .flatMap(other -> with(first, other, step, limit).stream()));
  }

  private static boolean sharesAnchor(TimeLimit first, TimeLimit second) {
    return first.shape().hasDeadline()
        && second.shape().hasDeadline()
        && first.shape().anchors().equals(second.shape().anchors());
  }

  /**
   * Moves the limit by as many working days as the other one was extended. Both are read as they
   * were then, so that a move to another version does not change the date that was given.
   */
  private Optional<ExtendedDate> with(Step first, TimeLimit other, Step step, TimeLimit limit) {
    Optional<Map.Entry<Long, LocalDate>> extension =
        review.extension(first.id(), other.rule().id().value(), before);
    if (extension.isEmpty()) {
      return Optional.empty();
    }
    long entry = extension.get().getKey();
    LocalDate extended = extension.get().getValue();
    Optional<LocalDate> original =
        closes(asAt(entry, first, other)).map(DeadlineCalculation::day).filter(extended::isAfter);
    if (original.isEmpty()) {
      return Optional.empty();
    }
    String because = ", because “" + first.name() + "” was extended";
    return closes(asAt(entry, step, limit))
        .map(own -> later(own, original.get(), extended))
        .map(day -> new ExtendedDate(day, "Moved to " + LondonTime.format(day) + because));
  }

  /** Returns a limit as it was at an entry, if it had the same rule and anchor then. */
  private TimeLimit asAt(long entry, Step step, TimeLimit limit) {
    return clock.anchors().index().formerType(review, entry).stream()
        .flatMap(former -> former.step(step.id()).stream())
        .flatMap(was -> was.limits().stream())
        .filter(was -> was.rule().id().equals(limit.rule().id()) && sharesAnchor(was, limit))
        .filter(was -> was.target() == limit.target() && was.onlyWhen().equals(limit.onlyWhen()))
        .findFirst()
        .orElse(limit);
  }

  private Optional<DeadlineCalculation> closes(TimeLimit limit) {
    return clock.calculate(limit, Optional.empty()).closes();
  }

  private LocalDate later(DeadlineCalculation deadlineCalculation, LocalDate was, LocalDate until) {
    int more =
        (int)
            was.plusDays(1)
                .datesUntil(until.plusDays(1))
                .filter(clock.calendar()::isWorkingDay)
                .count();
    return clock.calendar().after(deadlineCalculation.day(), more);
  }
}
