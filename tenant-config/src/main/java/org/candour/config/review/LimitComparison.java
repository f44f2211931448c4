package org.candour.config.review;

import java.time.LocalDate;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.candour.config.calendar.BankHolidays;
import org.candour.domain.pathway.DeadlineAnchor;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.Step;
import org.candour.domain.pathway.TimeLimit;
import org.candour.domain.pathway.TimeLimitShape;
import org.candour.domain.time.Limit;
import org.candour.domain.time.OfficeDaysCount;
import org.candour.domain.time.OnDate;
import org.candour.domain.time.WorkingCalendar;

/** Decides whether a step's new time limits are at least as strict as one that it had. */
final class LimitComparison {
  /** A Monday and a Friday with no bank holiday near them. */
  private static final List<LocalDate> SAMPLES =
      List.of(LocalDate.of(2026, 9, 7), LocalDate.of(2026, 9, 11));

  private static final WorkingCalendar OPEN = BankHolidays.of(BankHolidays.ENGLAND_AND_WALES);

  private LimitComparison() {}

  /** Describes how the limit has been weakened, as a clause; empty if it has not. */
  static Optional<String> weakening(TimeLimit old, Step now) {
    if (old.target()
        || old.shape() instanceof TimeLimitShape.SetByCase
        || now.limits().stream().anyMatch(limit -> weakening(old, limit).isEmpty())) {
      return Optional.empty();
    }
    return now.limits().stream()
        .filter(limit -> limit.shape().getClass().equals(old.shape().getClass()))
        .min(Comparator.comparing(limit -> !limit.rule().id().equals(old.rule().id())))
        .flatMap(limit -> weakening(old, limit))
        .or(() -> Optional.of("the time limit has been removed"));
  }

  private static Optional<String> weakening(TimeLimit old, TimeLimit now) {
    Optional<String> timing = weakening(old.shape(), now.shape());
    if (timing.isPresent()) {
      return timing;
    }
    if (now.target()) {
      return Optional.of("the deadline is now only a target");
    }
    if (now.onlyWhen().isPresent() && !now.onlyWhen().equals(old.onlyWhen())) {
      return Optional.of("the time limit applies to different cases");
    }
    if (now.extension().isPresent() && !extensions(now).equals(extensions(old))) {
      return Optional.of(
          old.extension().isEmpty()
              ? "the deadline can now be extended"
              : "the terms for extending the deadline have changed");
    }
    return NationalRules.weakening(old.rule(), now.rule());
  }

  /** Returns whether a step's limits newly rule out days on which it could be done. */
  static boolean addsWait(List<TimeLimit> old, List<TimeLimit> now) {
    return hasNew(
        old,
        now,
        shape ->
            shape instanceof TimeLimitShape.Between
                || !(shape.hasDeadline() || shape instanceof TimeLimitShape.SetByCase));
  }

  /** Returns whether a step's limits newly put a gap, or a longer one, before a later step. */
  static boolean addsLeadTime(List<TimeLimit> old, List<TimeLimit> now, String later) {
    return hasNew(
        old,
        now,
        shape ->
            shape instanceof TimeLimitShape.Ahead ahead
                && ahead.anchor() instanceof DeadlineAnchor.StepPlanned planned
                && planned.step().equals(later));
  }

  private static boolean hasNew(
      List<TimeLimit> old, List<TimeLimit> now, Predicate<TimeLimitShape> kind) {
    return now.stream()
        .map(TimeLimit::shape)
        .filter(kind)
        .anyMatch(
            shape -> old.stream().allMatch(limit -> weakening(shape, limit.shape()).isPresent()));
  }

  private static List<List<?>> extensions(TimeLimit limit) {
    return limit.extension().stream()
        .flatMap(TimeLimit.Extension::chain)
        .<List<?>>map(
            extension ->
                List.of(
                    extension.by().stream().map(Owner::code).toList(),
                    extension.upTo(),
                    extension.times()))
        .toList();
  }

  private static Optional<String> weakening(TimeLimitShape old, TimeLimitShape now) {
    if (!old.getClass().equals(now.getClass())) {
      return Optional.of("the kind of time limit has changed");
    }
    if (!events(old).equals(events(now))) {
      return Optional.of("the time limit is counted from a different event");
    }
    if (old instanceof TimeLimitShape.Within was && now instanceof TimeLimitShape.Within is) {
      return isLonger(is.limit(), was.limit())
          ? Optional.of(change(was.limit(), is.limit()))
          : movedByClosures(was.limit(), is.limit());
    }
    if (old instanceof TimeLimitShape.Ahead was && now instanceof TimeLimitShape.Ahead is) {
      return shorter(was.gap().gap(), is.gap().gap());
    }
    if (old instanceof TimeLimitShape.NotBefore was && now instanceof TimeLimitShape.NotBefore is) {
      return shorter(was.gap().gap(), is.gap().gap());
    }
    return withoutEventNames(old).equals(withoutEventNames(now))
        ? Optional.empty()
        : Optional.of("the timing has changed");
  }

  private static Optional<String> shorter(Limit old, Limit now) {
    return isLonger(old, now) ? Optional.of(change(old, now)) : Optional.empty();
  }

  private static Optional<String> movedByClosures(Limit old, Limit now) {
    return !movesWithClosures(old) && movesWithClosures(now)
        ? Optional.of("office closures now move the deadline")
        : Optional.empty();
  }

  private static boolean movesWithClosures(Limit limit) {
    LocalDate monday = SAMPLES.get(0);
    WorkingCalendar closed =
        BankHolidays.of(
            BankHolidays.ENGLAND_AND_WALES, "sample", 2, Map.of(monday.plusDays(1), "Closed"));
    return !limit
        .from(new OnDate(monday), closed)
        .day()
        .equals(limit.from(new OnDate(monday), OPEN).day());
  }

  private static boolean isLonger(Limit limit, Limit other) {
    return SAMPLES.stream()
        .map(OnDate::new)
        .anyMatch(
            day ->
                limit.from(day, OPEN).tooLateFrom().isAfter(other.from(day, OPEN).tooLateFrom()));
  }

  private static String change(Limit old, Limit now) {
    return WordDiff.of(OfficeDaysCount.bareWords(old), OfficeDaysCount.bareWords(now));
  }

  private static String withoutEventNames(TimeLimitShape shape) {
    String text = shape.describe(id -> id).line();
    for (DeadlineAnchor anchor : shape.anchors()) {
      text = text.replace(anchor.name(), "");
    }
    return text;
  }

  /** Identifies the events that a limit counts from, whatever they are called. */
  private static List<String> events(TimeLimitShape shape) {
    return shape.anchors().stream()
        .flatMap(DeadlineAnchor::parts)
        .map(anchor -> anchor.toString().replace(anchor.name() + "]", "]"))
        .toList();
  }
}
