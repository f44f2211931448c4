package org.candour.engine.trial;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.stream.Stream;
import org.candour.engine.progress.Assessment;
import org.candour.engine.progress.Due;
import org.candour.engine.progress.ReviewStanding;
import org.candour.engine.progress.StepStanding;
import org.candour.engine.progress.StepStanding.State;
import org.candour.engine.trial.Difference.Kind;
import org.candour.pathway.ReviewType;
import org.candour.time.On;

/** Compares a case's assessments under two framework versions at the same instant. */
public record Differences(Assessment before, Assessment after) {

  /** Returns all differences, by review and in step order. */
  public List<Difference> all() {
    return Stream.concat(
            before.all().stream().map(ReviewStanding::review),
            after.all().stream().map(ReviewStanding::review))
        .distinct()
        .flatMap(id -> steps(before.review(id), after.review(id)))
        .toList();
  }

  private static Stream<Difference> steps(
      Optional<ReviewStanding> before, Optional<ReviewStanding> after) {
    ReviewType type = before.or(() -> after).orElseThrow().type();
    String review = type.isOfCase() ? "" : type.name();
    return Stream.concat(
            after.stream().flatMap(r -> r.steps().stream()),
            before.stream().flatMap(r -> r.steps().stream()))
        .map(standing -> standing.step().id())
        .distinct()
        .flatMap(
            id ->
                step(review, before.flatMap(r -> r.step(id)), after.flatMap(r -> r.step(id)))
                    .stream());
  }

  private static List<Difference> step(
      String review, Optional<StepStanding> before, Optional<StepStanding> after) {
    Optional<StepStanding> was = before.filter(Differences::isAsked);
    Optional<StepStanding> is = after.filter(Differences::isAsked);
    if (was.isEmpty()) {
      return is.filter(its -> !its.isDone()).map(its -> whole(Kind.COMES, review, its)).stream()
          .toList();
    }
    if (is.isEmpty()) {
      Kind kind = was.get().isDone() ? Kind.DONE_AND_GONE : Kind.GOES;
      return List.of(whole(kind, review, was.get()));
    }
    if (was.get().isDone() != is.get().isDone()) {
      return List.of(
          was.get().isDone()
              ? whole(Kind.AGAIN, review, is.get())
              : whole(Kind.GOES, review, was.get()));
    }
    return dates(review, open(was.get()), open(is.get()));
  }

  private static boolean isAsked(StepStanding standing) {
    return standing.state() != State.NOT_ASKED;
  }

  private static List<Due> open(StepStanding standing) {
    return standing.due().stream().filter(Due::isOpen).sorted(Due.SOONEST).toList();
  }

  /** Builds the difference for a whole step, using its earliest due date. */
  private static Difference whole(Kind kind, String review, StepStanding its) {
    Optional<Due> due = open(its).stream().findFirst();
    boolean goes = kind == Kind.GOES || kind == Kind.DONE_AND_GONE;
    Optional<LocalDate> day = due.flatMap(Due::day);
    return new Difference(
        kind,
        review,
        its.step().name(),
        its.step().rule().id().value(),
        its.step().owner().name(),
        "",
        !goes && open(its).stream().anyMatch(Differences::isOverdue),
        goes ? day : Optional.empty(),
        goes ? Optional.empty() : day);
  }

  private static boolean isOverdue(Due due) {
    return due.state() == Due.State.OVERDUE;
  }

  /** Pairs deadlines by rule and owner, then the remainder by rule alone. */
  private static List<Difference> dates(String review, List<Due> before, List<Due> after) {
    List<Due> was = new ArrayList<>(before);
    List<Due> is = new ArrayList<>(after);
    List<Difference> all = new ArrayList<>();
    pair(was, is, (a, b) -> sameRule(a, b) && a.owes().equals(b.owes()))
        .forEach(both -> moved(review, both).ifPresent(all::add));
    pair(was, is, Differences::sameRule)
        .forEach(both -> all.add(date(Kind.OWED_BY_OTHERS, review, both)));
    was.stream()
        .filter(due -> due.day().isPresent())
        .forEach(due -> all.add(date(Kind.UNDATED, review, new Both(due, due)).losing()));
    is.stream()
        .filter(due -> due.day().isPresent())
        .forEach(
            due -> all.add(date(Kind.DATED, review, new Both(due, due)).gaining(isOverdue(due))));
    return all;
  }

  private static boolean sameRule(Due one, Due other) {
    return one.rule().id().equals(other.rule().id());
  }

  /** A deadline under both versions. */
  private record Both(Due was, Due is) {}

  private static List<Both> pair(List<Due> was, List<Due> is, BiPredicate<Due, Due> same) {
    List<Both> pairs = new ArrayList<>();
    for (Due due : List.copyOf(was)) {
      is.stream()
          .filter(other -> same.test(due, other))
          .findFirst()
          .ifPresent(
              other -> {
                pairs.add(new Both(due, other));
                was.remove(due);
                is.remove(other);
              });
    }
    return pairs;
  }

  private static Optional<Difference> moved(String review, Both both) {
    if (both.was().dueBefore().equals(both.is().dueBefore())) {
      return Optional.empty();
    }
    if (both.was().dueBefore().isEmpty()) {
      return Optional.of(date(Kind.DATED, review, both));
    }
    if (both.is().dueBefore().isEmpty()) {
      return Optional.of(date(Kind.UNDATED, review, both));
    }
    boolean later =
        both.is().dueBefore().orElseThrow().isAfter(both.was().dueBefore().orElseThrow());
    return Optional.of(date(later ? Kind.LATER : Kind.SOONER, review, both));
  }

  private static Difference date(Kind kind, String review, Both both) {
    return new Difference(
        kind,
        review,
        both.is().stepName(),
        both.is().rule().id().value(),
        both.is().owesName(),
        switch (kind) {
          case LATER -> from(both.was(), both.is());
          case SOONER -> from(both.is(), both.was());
          default -> "";
        },
        isOverdue(both.is()) && !isOverdue(both.was()),
        both.was().day(),
        both.is().day());
  }

  /** Describes how far one due date is after the other, such as "1 working day". */
  private static String from(Due earlier, Due later) {
    return later.day().flatMap(day -> earlier.lateAt(new On(day))).orElse("");
  }
}
