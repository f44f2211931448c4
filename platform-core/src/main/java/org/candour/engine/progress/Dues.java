package org.candour.engine.progress;

import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;
import org.candour.body.Agency;
import org.candour.criteria.Answer;
import org.candour.criteria.Criterion;
import org.candour.criteria.Finding;
import org.candour.engine.progress.Clock.Reckoned;
import org.candour.engine.progress.StepStanding.State;
import org.candour.framework.Framework;
import org.candour.pathway.Owner;
import org.candour.pathway.Shape;
import org.candour.pathway.Step;
import org.candour.pathway.TimeLimit;
import org.candour.time.Civil;
import org.candour.time.Reckoning;

/** Turns a step's time limits into deadlines, each with its owner and due time. */
record Dues(
    Framework framework,
    ReviewRecord review,
    Clock clock,
    MoreTime more,
    LeadTime ahead,
    RungDues rungs,
    Function<Criterion, Finding> judge,
    Instant about) {

  private static final String AGENCY = "agency:";

  List<Due> of(StepStanding standing) {
    if (standing.state() == State.NOT_ASKED) {
      return List.of();
    }
    List<Due> all = new ArrayList<>();
    for (TimeLimit limit : limits(standing.step())) {
      Optional<Finding> only = limit.onlyWhen().map(judge);
      if (only.filter(its -> its.answer() == Answer.NO).isPresent()) {
        continue;
      }
      Optional<MoreTime.Given> extended = more.to(standing.step(), limit);
      Reckoned reckoned =
          only.filter(its -> its.answer() == Answer.NOT_KNOWN)
              .map(Dues::unsure)
              .orElseGet(() -> clock.reckon(limit, extended.map(MoreTime.Given::day)));
      // The anchor may have been corrected since; an extension must never shorten a deadline.
      Optional<MoreTime.Given> later =
          extended.filter(
              its -> reckoned.closes().map(r -> !its.day().isBefore(r.day())).orElse(true));
      for (OwedBy owedBy : owing(standing)) {
        Optional<MoreTime.Given> own = ownDay(standing.step(), limit, owedBy);
        Due due = due(standing, limit, reckoned, own.or(() -> later), owedBy);
        all.addAll(rounds(limit, standing, due));
      }
    }
    ahead.of(standing.step().id(), about).forEach(opening -> all.add(opened(standing, opening)));
    rungs.of(standing).ifPresent(all::add);
    return all;
  }

  /** A conditional limit does not start until it is known whether it applies. */
  private static Reckoned unsure(Finding only) {
    String says =
        "This time limit is for some cases only, and "
            + only.why()
            + ". It runs once that is known.";
    return new Reckoned(Optional.empty(), Optional.empty(), says, 0);
  }

  /** Returns the step's own limits, plus those counted back from a later planned step. */
  private List<TimeLimit> limits(Step step) {
    List<TimeLimit> back = ahead.countedBack(step.id(), review);
    return back.isEmpty()
        ? step.limits()
        : Stream.concat(step.limits().stream(), back.stream()).toList();
  }

  private List<Due> rounds(TimeLimit limit, StepStanding standing, Due due) {
    return limit.shape() instanceof Shape.Again again
        ? new Rounds(review, clock, ahead.steps(), about).of(again, standing, due)
        : List.of(due);
  }

  private Due opened(StepStanding standing, LeadTime.Opening opening) {
    Owner owner = standing.step().owner();
    Reckoned reckoned =
        new Reckoned(
            Optional.of(opening.opens()), Optional.empty(), opening.says(), opening.place());
    return due(
        standing,
        opening.limit(),
        reckoned,
        Optional.empty(),
        new OwedBy(owner.code(), owner.name()));
  }

  /** The responsible party. */
  private record OwedBy(String code, String name) {}

  /** A disputed decision is owed by its current escalation level, if that is known. */
  private Owner owes(StepStanding standing) {
    return standing.onRung().isPresent() && !standing.isDone()
        ? standing.takenBy(rungs.facts()).orElse(standing.step().owner())
        : standing.step().owner();
  }

  /**
   * Each asked agency that has not answered owes individually. Until any is asked, they owe as a
   * group.
   */
  private List<OwedBy> owing(StepStanding standing) {
    Owner owner = owes(standing);
    Set<String> open =
        owner instanceof Owner.ByAgency each
            ? new AskedAgencies(review, framework.register()).of(standing.step(), each)
            : new TreeSet<>();
    open.removeAll(standing.byAgency().keySet());
    if (open.isEmpty()) {
      return List.of(new OwedBy(owner.code(), owner.name()));
    }
    return open.stream().map(a -> new OwedBy(AGENCY + a, name(a))).toList();
  }

  /** Returns the agency's individual deadline, which overrides the common one. */
  private Optional<MoreTime.Given> ownDay(Step step, TimeLimit limit, OwedBy owedBy) {
    boolean has = !limit.target() && (limit.shape().lastDay() || set(limit));
    return has && owedBy.code().startsWith(AGENCY)
        ? review
            .ownDay(step.id(), owedBy.code().substring(AGENCY.length()))
            .map(day -> new MoreTime.Given(day, "A day of its own: " + Civil.words(day)))
        : Optional.empty();
  }

  private static boolean set(TimeLimit limit) {
    return limit.shape() instanceof Shape.SetByCase;
  }

  private String name(String agency) {
    return Optional.ofNullable(framework.agencies().get(agency)).map(Agency::name).orElse(agency);
  }

  private Due due(
      StepStanding standing,
      TimeLimit limit,
      Reckoned reckoned,
      Optional<MoreTime.Given> given,
      OwedBy owedBy) {
    Optional<LocalDate> extended = given.map(MoreTime.Given::day);
    Optional<Instant> before =
        extended.map(Civil::endOf).or(() -> reckoned.closes().map(Reckoning::tooLateFrom));
    String says =
        extended
            .filter(day -> reckoned.closes().isPresent())
            .flatMap(day -> given)
            .map(its -> its.how() + ". Before that it was: " + reckoned.says())
            .orElse(reckoned.says());
    return new Due(
            review.id(),
            standing.step().id(),
            standing.step().name(),
            limit.rule(),
            owedBy.code(),
            owedBy.name(),
            limit.target(),
            state(standing, limit, before, runs(standing, limit, reckoned)),
            reckoned.closes(),
            reckoned.opens(),
            before,
            says,
            reckoned.anchorPlace(),
            extended.flatMap(day -> reckoned.closes().map(Reckoning::day)),
            reckoned.barred())
        .met(standing.met());
  }

  /**
   * An endorser who sent a decision back has answered, and owes nothing until there is a new
   * decision. The decision itself is owed again, under its own limit.
   */
  private static boolean done(StepStanding standing) {
    return standing.state() == State.MET
        || (standing.state() == State.RETURNED && standing.step() instanceof Step.Endorsement);
  }

  /** Returns whether a limit without a due date is nevertheless running. */
  private static boolean runs(StepStanding standing, TimeLimit limit, Reckoned reckoned) {
    return limit.shape() instanceof Shape.SetByCase
        ? standing.state() != State.WAITS
        : reckoned.opens().isPresent() || reckoned.barred().isPresent();
  }

  private Due.State state(
      StepStanding standing, TimeLimit limit, Optional<Instant> before, boolean runs) {
    if (done(standing)) {
      return standing.met().isPresent()
              && before.isPresent()
              && !standing.met().get().start().isBefore(before.get())
          ? Due.State.MET_LATE
          : Due.State.MET;
    }
    if (before.isEmpty()) {
      return runs ? Due.State.OPEN : Due.State.NOT_YET_RUNNING;
    }
    return about.isBefore(before.get()) || limit.target() ? Due.State.OPEN : Due.State.OVERDUE;
  }
}
