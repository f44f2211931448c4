package org.candour.engine.progress;

import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.domain.pathway.DeadlineAnchor;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;
import org.candour.domain.pathway.TimeLimitShape;
import org.candour.domain.rule.Plural;
import org.candour.domain.time.DeadlineCalculation;
import org.candour.domain.time.DueDates;
import org.candour.domain.time.EventTime;
import org.candour.domain.time.OnDate;
import org.candour.domain.time.WorkingCalendar;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepDeadline;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.validation.Journal;

/**
 * A review measured against its own first time limit, such as 15 working days from its referral.
 *
 * @param length the number of units allowed, including any extension
 * @param met when the last step under the limit was completed; empty until then
 * @param screenedOut when the referral was screened out, having missed the limit
 */
public record FirstLimit(
    LocalDate start,
    LocalDate due,
    StatutoryClock.Unit unit,
    int length,
    Optional<Met> met,
    Optional<LocalDate> screenedOut) {

  /** Creates the limit of a referral that has not been screened out. */
  public FirstLimit(
      LocalDate start, LocalDate due, StatutoryClock.Unit unit, int length, Optional<Met> met) {
    this(start, due, unit, length, met, Optional.empty());
  }

  /**
   * When the limit was met.
   *
   * @param used the number of units taken, which is more than the length if it was late
   */
  public record Met(LocalDate day, int used) {}

  /** Returns whether it was met by its due date; empty until it is met. */
  public Optional<Boolean> onTime() {
    return met.map(when -> !when.day().isAfter(due));
  }

  /** Returns whether its due date had passed by a day without its being met. */
  public boolean isPassed(LocalDate day) {
    return met.isEmpty() && DueDates.hasPassed(due, day);
  }

  /** Returns whether it had passed by a day, and its work was still owed. */
  public boolean isOverdue(LocalDate day) {
    return isPassed(day) && screenedOut.map(day::isBefore).orElse(true);
  }

  /** Returns the number of units taken to meet it or, until it is met, taken by a day. */
  public int usedBy(LocalDate day, WorkingCalendar calendar) {
    return met.map(Met::used)
        .orElseGet(() -> new ClockScale(start, due, unit, length, calendar).position(day));
  }

  /** Such as "9 working days". Part of a month is not a month, so months are given in days. */
  public String usedText(LocalDate day, WorkingCalendar calendar) {
    return unit == StatutoryClock.Unit.MONTH
        ? Plural.count(
            Math.max(0, ChronoUnit.DAYS.between(start, met.map(Met::day).orElse(day))), "day")
        : text(usedBy(day, calendar));
  }

  /** Returns the limit as it was at the end of a day. */
  public FirstLimit asAt(LocalDate day) {
    return new FirstLimit(
        start,
        due,
        unit,
        length,
        met.filter(when -> !when.day().isAfter(day)),
        screenedOut.filter(when -> !when.isAfter(day)));
  }

  /** Such as "15 working days". */
  public String lengthText() {
    return text(length);
  }

  private String text(int count) {
    return Plural.count(count, unit.name().toLowerCase(Locale.ROOT).replace('_', ' '));
  }

  /** Whether a type's limit runs only from another of its steps, and so may start at any time. */
  public static boolean runsFromAnotherStep(ReviewType type) {
    return stepsOf(type).stream()
        .flatMap(step -> step.limits().stream())
        .filter(limit -> !limit.target())
        .flatMap(limit -> limit.shape().anchors().stream())
        .flatMap(DeadlineAnchor::parts)
        .allMatch(
            anchor ->
                anchor instanceof DeadlineAnchor.StepMet
                    || anchor instanceof DeadlineAnchor.Request);
  }

  /** Returns the steps that must be completed within a type's limit. */
  public static List<Step> stepsOf(ReviewType type) {
    return PathwayOutline.of(type).measured().steps();
  }

  /** Measures a review as the figures do: by the national Panel's date, if that binds it sooner. */
  public static Optional<FirstLimit> of(
      ReviewStatus review, Assessment assessment, Journal journal) {
    ReviewStatus measured =
        review
            .settledEarlier(was -> underOwnVersion(was).flatMap(FirstLimit::met).map(met -> was))
            .orElse(review);
    return of(review)
        .map(
            local ->
                NationalDeadline.binding(measured, assessment, journal)
                    .filter(
                        report -> !report.due().isAfter(local.due) && local.screenedOut.isEmpty())
                    .filter(
                        report ->
                            stepsOf(measured.type()).stream()
                                .map(Step::id)
                                .anyMatch(report.steps()::contains))
                    .map(report -> report.replace(local))
                    .orElse(local));
  }

  /** Measures a review by its policy. Empty if no binding limit has started. */
  public static Optional<FirstLimit> of(ReviewStatus review) {
    return review
        .settledEarlier(was -> underOwnVersion(was).filter(limit -> limit.met().isPresent()))
        .or(() -> underOwnVersion(review))
        .or(() -> missedBeforeScreening(review));
  }

  /**
   * Returns the steps whose outcomes may have screened a referral out. There are none while any
   * step under its limit is still required, or has been done.
   */
  public static Stream<StepStatus> screenings(ReviewType type, List<StepStatus> steps) {
    List<String> measured = stepsOf(type).stream().map(Step::id).toList();
    boolean screenedOut =
        !measured.isEmpty()
            && steps.stream()
                .filter(status -> measured.contains(status.step().id()))
                .allMatch(status -> status.state() == StepStatus.State.NOT_ASKED);
    if (!screenedOut) {
      return Stream.empty();
    }
    return steps.stream()
        .filter(status -> status.state() == StepStatus.State.MET && status.outcome().isPresent())
        .filter(
            status ->
                status.step().mayClose()
                    || measured.stream().anyMatch(id -> type.precedes(status.step().id(), id)));
  }

  /** A referral that is screened out has no limit, unless it had already missed it. */
  private static Optional<FirstLimit> missedBeforeScreening(ReviewStatus review) {
    Optional<LocalDate> screenedOut =
        screenings(review.type(), review.steps())
            .flatMap(step -> step.met().stream())
            .map(EventTime::day)
            .max(Comparator.naturalOrder());
    if (screenedOut.isEmpty()) {
      return Optional.empty();
    }
    List<String> measured = stepsOf(review.type()).stream().map(Step::id).toList();
    return longest(
            review,
            review.lateWork().stream().filter(due -> measured.contains(due.step())),
            Optional.empty())
        .map(
            limit ->
                new FirstLimit(
                    limit.start, limit.due, limit.unit, limit.length, limit.met, screenedOut));
  }

  private static Optional<FirstLimit> underOwnVersion(ReviewStatus review) {
    MeasuredSteps measured = PathwayOutline.of(review.type()).measured();
    List<StepStatus> steps =
        review.statusesOf(measured.steps()).stream()
            .map(StepStatus::firstOccurrence)
            .filter(
                step ->
                    measured.allNeeded() || binding(step).anyMatch(due -> due.day().isPresent()))
            .toList();
    Optional<LocalDate> met =
        steps.stream().allMatch(StepStatus::isDone)
            ? steps.stream()
                .flatMap(step -> step.met().stream())
                .map(EventTime::day)
                .max(Comparator.naturalOrder())
            : Optional.empty();
    return longest(review, steps.stream().flatMap(FirstLimit::binding), met);
  }

  private static Optional<FirstLimit> longest(
      ReviewStatus review, Stream<StepDeadline> deadlines, Optional<LocalDate> met) {
    return deadlines
        .flatMap(
            due ->
                due
                    .calculation()
                    .flatMap(from -> due.day().map(day -> of(from, day, met)))
                    .stream())
        .max(Comparator.comparingLong(FirstLimit::span))
        .map(limit -> limit.span() == 0 ? limit.countedFrom(review.opened().day()) : limit);
  }

  private static Stream<StepDeadline> binding(StepStatus step) {
    return step.due().stream()
        .filter(due -> !due.target() && due.state() != StepDeadline.State.NO_LONGER_ASKED);
  }

  /** A limit that is a date, such as the next meeting, allows the days from the referral to it. */
  private FirstLimit countedFrom(LocalDate received) {
    if (!received.isBefore(due)) {
      return this;
    }
    return new FirstLimit(
        received,
        due,
        StatutoryClock.Unit.DAY,
        (int) ChronoUnit.DAYS.between(received, due),
        met.map(
            when ->
                new Met(
                    when.day(), (int) Math.max(0, ChronoUnit.DAYS.between(received, when.day())))));
  }

  /**
   * Measures a review of which only the dates are known. Empty if its type has no binding limit
   * that counts from the start of every case. The dates of past meetings are not known.
   */
  public static Optional<FirstLimit> of(
      ReviewType type, LocalDate received, Optional<LocalDate> met, WorkingCalendar calendar) {
    return PathwayOutline.of(type).measured().steps().stream()
        .flatMap(step -> step.limits().stream())
        .filter(limit -> !limit.target() && limit.onlyWhen().isEmpty())
        .filter(
            limit ->
                limit.shape().anchors().stream()
                    .flatMap(DeadlineAnchor::parts)
                    .noneMatch(DeadlineAnchor.NextMeeting.class::isInstance))
        .flatMap(limit -> periods(limit.shape()))
        .filter(within -> within.anchor().parts().anyMatch(FirstLimit::isStartOfCase))
        .map(within -> within.limit().from(new OnDate(received), calendar))
        .map(calculation -> of(calculation, calculation.day(), met))
        .max(Comparator.comparingLong(FirstLimit::span));
  }

  private static FirstLimit of(
      DeadlineCalculation calculation, LocalDate due, Optional<LocalDate> met) {
    ClockScale scale = ClockScale.of(calculation, due);
    return new FirstLimit(
        scale.start(),
        due,
        scale.unit(),
        scale.length(),
        met.map(day -> new Met(day, scale.position(day))));
  }

  private static Stream<TimeLimitShape.Within> periods(TimeLimitShape shape) {
    if (shape instanceof TimeLimitShape.Earliest earliest) {
      return earliest.of().stream();
    }
    return shape instanceof TimeLimitShape.Within within ? Stream.of(within) : Stream.empty();
  }

  private static boolean isStartOfCase(DeadlineAnchor anchor) {
    return anchor instanceof DeadlineAnchor.Referral || anchor instanceof DeadlineAnchor.FactDate;
  }

  private long span() {
    return ChronoUnit.DAYS.between(start, due);
  }
}
