package org.candour.config.pathway;

import java.time.LocalDate;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.candour.domain.pathway.DeadlineAnchor;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;
import org.candour.domain.pathway.StepGuard;
import org.candour.domain.pathway.TimeLimit;
import org.candour.domain.pathway.TimeLimitShape;
import org.candour.domain.time.EventTime;
import org.candour.domain.time.Limit;
import org.candour.domain.time.OnDate;
import org.candour.domain.time.WorkingCalendar;

/**
 * The due dates of a sample case. Every date in its referral is the day of the referral, each step
 * is completed on the last working day that meets its deadline, and nothing is counted from a step
 * that has none. A meeting is held {@link #WEEKS_TO_MEETING} weeks after the event that it follows.
 */
public final class SampleDates {
  public static final int WEEKS_TO_MEETING = 4;

  private final ReviewType review;
  private final LocalDate referred;
  private final WorkingCalendar calendar;
  private final Map<String, Optional<LocalDate>> due = new HashMap<>();
  private final Map<String, Optional<LocalDate>> completed = new HashMap<>();

  public SampleDates(ReviewType review, LocalDate referred, WorkingCalendar calendar) {
    this.review = review;
    this.referred = referred;
    this.calendar = calendar;
  }

  /** Returns whether a step has a time limit that sets a due date. */
  private static boolean hasDeadline(Step step) {
    return step.limits().stream().anyMatch(limit -> limit.shape().hasDeadline());
  }

  /**
   * Returns a step's earliest due date; empty if it has none, or if it depends on an answer or an
   * undated step. Targets and limits for some cases only are used if there is no other.
   */
  public Optional<LocalDate> due(Step step) {
    return once(
        due,
        step,
        () ->
            earliest(step, limit -> !limit.target() && limit.onlyWhen().isEmpty())
                .or(() -> earliest(step, limit -> true))
                .map(this::lastWorkingDay));
  }

  /** A deadline stays as it is if no working day comes between the referral and it. */
  private LocalDate lastWorkingDay(LocalDate deadline) {
    return Stream.iterate(deadline, day -> !day.isBefore(referred), day -> day.minusDays(1))
        .filter(calendar::isWorkingDay)
        .findFirst()
        .orElse(deadline);
  }

  /** Caches a result. A step that depends on itself has none. */
  private static Optional<LocalDate> once(
      Map<String, Optional<LocalDate>> known,
      Step step,
      Supplier<Optional<LocalDate>> calculation) {
    if (!known.containsKey(step.id())) {
      known.put(step.id(), Optional.empty());
      known.put(step.id(), calculation.get().filter(day -> day.getYear() <= EventTime.LAST_YEAR));
    }
    return known.getOrDefault(step.id(), Optional.empty());
  }

  private Optional<LocalDate> earliest(Step step, Predicate<TimeLimit> filter) {
    return step.limits().stream()
        .filter(filter)
        .flatMap(limit -> days(limit.shape()))
        .min(Comparator.naturalOrder());
  }

  private Stream<LocalDate> days(TimeLimitShape shape) {
    if (shape instanceof TimeLimitShape.Within within) {
      return count(within.limit(), within.anchor());
    } else if (shape instanceof TimeLimitShape.Between between) {
      return count(between.window().closes(), between.anchor());
    } else if (shape instanceof TimeLimitShape.Earliest earliest) {
      return earliest.of().stream().flatMap(this::days);
    } else if (shape instanceof TimeLimitShape.Again again) {
      return count(again.recurrence().period(), again.anchor());
    } else if (shape instanceof TimeLimitShape.Ahead ahead) {
      return day(ahead.anchor()).map(day -> ahead.gap().latestFirst(day, calendar)).stream();
    }
    return Stream.empty();
  }

  private Stream<LocalDate> count(Limit limit, DeadlineAnchor anchor) {
    return day(anchor).map(day -> limit.from(new OnDate(day), calendar).day()).stream();
  }

  private Optional<LocalDate> day(DeadlineAnchor anchor) {
    if (anchor instanceof DeadlineAnchor.StepMet met) {
      return completed(met.step());
    } else if (anchor instanceof DeadlineAnchor.Request request) {
      return review.step(request.step()).flatMap(this::requested);
    } else if (anchor instanceof DeadlineAnchor.StepPlanned planned) {
      return review.step(planned.step()).flatMap(this::due);
    } else if (anchor instanceof DeadlineAnchor.NextMeeting meeting) {
      return day(meeting.after()).map(day -> calendar.onOrAfter(day.plusWeeks(WEEKS_TO_MEETING)));
    } else if (anchor instanceof DeadlineAnchor.FirstOf first) {
      return first.events().stream()
          .flatMap(event -> day(event).stream())
          .min(Comparator.naturalOrder());
    } else if (anchor instanceof DeadlineAnchor.LastOf last) {
      return latest(last.events().stream().map(this::day).toList());
    }
    return anchor instanceof DeadlineAnchor.Referral || anchor instanceof DeadlineAnchor.FactDate
        ? Optional.of(referred)
        : Optional.empty();
  }

  /** Agencies are asked as soon as they can be. */
  private Optional<LocalDate> requested(Step returns) {
    return latest(
        Stream.concat(
                returns.guard().prerequisites().map(StepGuard.After::step),
                review.requestsFor(returns.id()).stream().map(Step::id))
            .map(this::completed)
            .toList());
  }

  private Optional<LocalDate> completed(String id) {
    return review.step(id).flatMap(step -> once(completed, step, () -> completion(step)));
  }

  private Optional<LocalDate> completion(Step step) {
    if (hasDeadline(step)) {
      return due(step);
    }
    return step instanceof Step.Obligation duty && duty.completion().byReferral()
        ? Optional.of(referred)
        : step.doneWith().flatMap(this::completed);
  }

  private Optional<LocalDate> latest(List<Optional<LocalDate>> days) {
    return days.stream().anyMatch(Optional::isEmpty)
        ? Optional.empty()
        : Stream.concat(Stream.of(referred), days.stream().flatMap(Optional::stream))
            .max(Comparator.naturalOrder());
  }
}
