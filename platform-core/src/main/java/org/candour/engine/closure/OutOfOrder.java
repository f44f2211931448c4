package org.candour.engine.closure;

import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.candour.engine.progress.Assessment;
import org.candour.engine.progress.Due;
import org.candour.engine.progress.ReviewStanding;
import org.candour.engine.progress.StepStanding;
import org.candour.pathway.Guard;
import org.candour.pathway.ReviewType;
import org.candour.pathway.Step;
import org.candour.time.Civil;
import org.candour.time.Reckoning;

/**
 * A step that falls due sooner than its prerequisite. Using all the time allowed for the first
 * makes the second late.
 *
 * @param first the prerequisite's deadline
 * @param next the dependent step's deadline
 */
public record OutOfOrder(Due first, Due next) {

  /** Returns the conflicts in {@code after} that were not in {@code before}. */
  static List<OutOfOrder> since(Assessment before, Assessment after) {
    List<OutOfOrder> are = in(after).toList();
    if (are.isEmpty()) {
      return are;
    }
    Set<List<String>> were = new HashSet<>();
    in(before).forEach(one -> were.add(one.which()));
    return are.stream().filter(one -> !were.contains(one.which())).toList();
  }

  private List<String> which() {
    return List.of(first.review(), first.step(), next.step());
  }

  private static Stream<OutOfOrder> in(Assessment assessment) {
    return assessment.all().stream().flatMap(OutOfOrder::in);
  }

  private static Stream<OutOfOrder> in(ReviewStanding review) {
    List<OutOfOrder> all = new ArrayList<>();
    Map<String, Set<String>> waits = new HashMap<>();
    for (StepStanding step : review.steps()) {
      last(step).ifPresent(first -> soonest(review, first, waits).ifPresent(all::add));
    }
    return all.stream();
  }

  /** Finds the dependent step that is due soonest, if it is due before this one. */
  private static Optional<OutOfOrder> soonest(
      ReviewStanding review, Due first, Map<String, Set<String>> waits) {
    return review.due().stream()
        .filter(OutOfOrder::counts)
        .filter(next -> before(next).isBefore(before(first)))
        .filter(
            next ->
                waits
                    .computeIfAbsent(next.step(), step -> waitsFor(review.type(), step))
                    .contains(first.step()))
        .min(Comparator.comparing(OutOfOrder::before))
        .map(next -> new OutOfOrder(first, next));
  }

  /**
   * Returns a step's effective deadline: its earliest limit, taking the latest agency if each
   * agency owes it.
   */
  private static Optional<Due> last(StepStanding step) {
    Map<String, Due> byOwner = new TreeMap<>();
    step.due().stream()
        .filter(OutOfOrder::counts)
        .forEach(due -> byOwner.merge(due.owes(), due, OutOfOrder::sooner));
    return byOwner.values().stream().max(Comparator.comparing(OutOfOrder::before));
  }

  private static Due sooner(Due one, Due other) {
    return before(other).isBefore(before(one)) ? other : one;
  }

  /** Target dates cannot make anything late. */
  private static boolean counts(Due due) {
    return due.isOpen() && !due.target() && due.dueBefore().isPresent();
  }

  private static Instant before(Due due) {
    return due.dueBefore().orElseThrow();
  }

  /** Returns all transitive prerequisites of a step. One of several alternatives does not count. */
  private static Set<String> waitsFor(ReviewType type, String step) {
    Set<String> all = new HashSet<>();
    Deque<String> left = new ArrayDeque<>(List.of(step));
    while (!left.isEmpty()) {
      type.step(left.remove()).stream()
          .flatMap(OutOfOrder::waitsFor)
          .filter(all::add)
          .forEach(left::add);
    }
    return all;
  }

  private static Stream<String> waitsFor(Step step) {
    Stream<String> after =
        Stream.concat(step.guard().after().stream(), step.guard().answered().stream())
            .map(Guard.After::step);
    return step instanceof Step.Endorsement its ? Stream.concat(after, Stream.of(its.of())) : after;
  }

  /** Describes the conflict, for a preview. */
  public String says() {
    return "“"
        + first.stepName()
        + "” would be due by "
        + by(first)
        + ". “"
        + next.stepName()
        + "” has to wait for it, and is due by "
        + by(next)
        + " already.";
  }

  private static String by(Due due) {
    return due.reckoning()
        .filter(its -> its.limit().toTheMoment() && due.extendedFrom().isEmpty())
        .map(Reckoning::date)
        .or(() -> due.day().map(Civil::words))
        .orElse("");
  }
}
