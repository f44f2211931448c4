package org.candour.config.lint;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.candour.config.error.FrameworkError.Kind;
import org.candour.domain.framework.Framework;
import org.candour.domain.pathway.DeadlineAnchor;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;
import org.candour.domain.pathway.TimeLimit;
import org.candour.domain.pathway.TimeLimitShape;
import org.candour.domain.time.Limit;
import org.candour.domain.time.OnDate;
import org.candour.domain.time.WorkingCalendar;

/**
 * Reports two time limits on a step that cannot both be met, either at all or when the earlier
 * steps use all their time.
 *
 * <p>Both are counted from the same Monday, with no bank holidays. A date given in the referral is
 * on or before that Monday, so a limit counted from it can end earlier but never later.
 */
final class DeadlineConflictCheck implements SemanticChecks.StepCheck {
  private static final LocalDate MONDAY = LocalDate.of(2001, 1, 1);
  private static final WorkingCalendar ORDINARY =
      new WorkingCalendar("no bank holidays", 1, Map.of(), LocalDate.MAX);
  private static final String REFERRAL = "referral";

  @Override
  public void check(Framework framework, ReviewType review, Step step, Violations found) {
    new Clocks(review)
        .clashes(step)
        .forEach(why -> found.at("limits", Kind.CLOCKS_CLASH, step.name(), why));
  }

  /** The last day that a chain of time limits allows, and a description of the chain. */
  private record End(LocalDate day, String text) {
    End sooner(End other) {
      return other.day.isBefore(day) ? other : this;
    }
  }

  /**
   * Compares the time limits of one review, grouped by starting point: a date fact or the referral.
   */
  private record Clocks(ReviewType review) {

    Stream<String> clashes(Step step) {
      Map<String, End> own = new HashMap<>();
      Set<String> seen = new HashSet<>(Set.of(step.id()));
      StepTraversal.deadlines(step)
          .forEach(w -> root(w).ifPresent(r -> merge(own, r, end(w, MONDAY, ""))));
      Stream<Map<String, End>> chains =
          Stream.concat(
              StepTraversal.deadlines(step).map(within -> chained(within, seen)),
              StepTraversal.prerequisites(step)
                  .flatMap(after -> review.step(after.step()).stream())
                  .map(before -> ends(before, seen)));
      return Stream.concat(opensTooLate(step, own), chains.flatMap(chain -> cross(own, chain)))
          .distinct();
    }

    private Stream<String> cross(Map<String, End> own, Map<String, End> chained) {
      return own.entrySet().stream()
          .sorted(Map.Entry.comparingByKey())
          .flatMap(
              deadline ->
                  chained.entrySet().stream()
                      .sorted(Map.Entry.comparingByKey())
                      .filter(other -> tooLate(deadline, other.getKey(), other.getValue().day()))
                      .map(
                          other ->
                              "using the full "
                                  + other.getValue().text()
                                  + " would miss "
                                  + deadline.getValue().text()));
    }

    /** Finds windows that open after another of the step's limits has expired. */
    private Stream<String> opensTooLate(Step step, Map<String, End> own) {
      List<String> conflicts = new ArrayList<>();
      for (TimeLimit limit : step.limits()) {
        if (limit.shape() instanceof TimeLimitShape.Between between && isRoot(between.anchor())) {
          LocalDate opens = day(between.window().opens(), MONDAY);
          String window =
              between.window().displayText() + " from “" + between.anchor().name() + "”";
          for (Map.Entry<String, End> deadline : own.entrySet()) {
            if (tooLate(deadline, key(between.anchor()), opens)) {
              conflicts.add(window + " only opens after " + deadline.getValue().text());
            }
          }
        }
      }
      return conflicts.stream();
    }

    /**
     * Returns whether {@code day}, counted from {@code from}, misses the deadline {@code clock},
     * which may have a different starting point.
     */
    private boolean tooLate(Map.Entry<String, End> clock, String from, LocalDate day) {
      LocalDate last = clock.getValue().day();
      return clock.getKey().equals(from)
          ? day.isAfter(last)
          : from.equals(REFERRAL)
              && review.referral().facts().contains(clock.getKey())
              && !day.isBefore(last);
    }

    /** Returns the step's earliest deadline for each starting point. */
    private Map<String, End> ends(Step step, Set<String> seen) {
      Map<String, End> all = new HashMap<>();
      if (seen.add(step.id())) {
        StepTraversal.deadlines(step)
            .forEach(w -> root(w).ifPresent(r -> merge(all, r, end(w, MONDAY, ""))));
        StepTraversal.deadlines(step)
            .forEach(w -> chained(w, seen).forEach((r, e) -> merge(all, r, e)));
        seen.remove(step.id());
      }
      return all;
    }

    private Map<String, End> chained(TimeLimitShape.Within within, Set<String> seen) {
      Map<String, End> all = new HashMap<>();
      for (Step start : startingSteps(within.anchor())) {
        ends(start, seen)
            .forEach((root, end) -> all.put(root, end(within, end.day(), end.text() + " and ")));
      }
      return all;
    }

    private List<Step> startingSteps(DeadlineAnchor anchor) {
      if (anchor instanceof DeadlineAnchor.Request request) {
        return review.requestsFor(request.step());
      }
      return anchor instanceof DeadlineAnchor.StepMet met
          ? review.step(met.step()).stream().toList()
          : List.of();
    }

    private static void merge(Map<String, End> all, String root, End end) {
      all.merge(root, end, End::sooner);
    }

    private static End end(TimeLimitShape.Within within, LocalDate from, String before) {
      return new End(
          day(within.limit(), from),
          before + within.limit().displayText() + " from “" + within.anchor().name() + "”");
    }

    private static LocalDate day(Limit limit, LocalDate from) {
      return limit.from(new OnDate(from), ORDINARY).day();
    }

    private static Optional<String> root(TimeLimitShape.Within within) {
      return isRoot(within.anchor()) ? Optional.of(key(within.anchor())) : Optional.empty();
    }

    private static boolean isRoot(DeadlineAnchor anchor) {
      return anchor instanceof DeadlineAnchor.FactDate || anchor instanceof DeadlineAnchor.Referral;
    }

    private static String key(DeadlineAnchor anchor) {
      return anchor instanceof DeadlineAnchor.FactDate date ? date.fact() : REFERRAL;
    }
  }
}
