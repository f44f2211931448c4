package org.candour.engine.assessment;

import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;
import org.candour.domain.body.Agency;
import org.candour.domain.criteria.Answer;
import org.candour.domain.criteria.Criterion;
import org.candour.domain.criteria.Finding;
import org.candour.domain.framework.Framework;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.Step;
import org.candour.domain.pathway.TimeLimit;
import org.candour.domain.pathway.TimeLimitShape;
import org.candour.domain.time.DeadlineCalculation;
import org.candour.domain.time.LondonTime;
import org.candour.engine.assessment.StepStatus.State;
import org.candour.engine.assessment.TimeLimitCalculator.CalculatedLimit;

/** Turns a step's time limits into deadlines, each with its owner and due time. */
record StepDeadlineBuilder(
    Framework framework,
    ReviewJournalIndex review,
    TimeLimitCalculator clock,
    ExtensionCalculator extensions,
    LeadTime leadTimes,
    EscalationDeadlines escalationDeadlines,
    Function<Criterion, Finding> evaluator,
    Instant about) {

  private static final String AGENCY = "agency:";

  List<StepDeadline> of(StepStatus standing) {
    if (standing.state() == State.NOT_ASKED && !standing.overtaken()) {
      return List.of();
    }
    List<StepDeadline> all = new ArrayList<>();
    for (TimeLimit limit : limits(standing.step())) {
      Optional<Finding> only = limit.onlyWhen().map(evaluator);
      if (only.filter(finding -> finding.answer() == Answer.NO).isPresent()) {
        continue;
      }
      Optional<ExtensionCalculator.ExtendedDate> extended = extensions.to(standing.step(), limit);
      CalculatedLimit calculated =
          only.filter(finding -> finding.answer() == Answer.NOT_KNOWN)
              .map(StepDeadlineBuilder::undetermined)
              .orElseGet(
                  () ->
                      clock.calculate(limit, extended.map(ExtensionCalculator.ExtendedDate::day)));
      // The anchor may have been corrected since; an extension must never shorten a deadline.
      Optional<ExtensionCalculator.ExtendedDate> later =
          extended.filter(
              extendedDate ->
                  calculated.closes().map(r -> !extendedDate.day().isBefore(r.day())).orElse(true));
      for (OwedBy owedBy : owing(standing)) {
        Optional<ExtensionCalculator.ExtendedDate> own =
            individualDeadline(standing.step(), limit, owedBy);
        StepDeadline due = due(standing, limit, calculated, own.or(() -> later), owedBy);
        all.addAll(expandRecurrence(limit, standing, due));
      }
    }
    leadTimes
        .of(standing.step().id(), about)
        .forEach(opening -> all.add(opened(standing, opening)));
    escalationDeadlines.of(standing).ifPresent(all::add);
    return all;
  }

  /** A conditional limit does not start until it is known whether it applies. */
  private static CalculatedLimit undetermined(Finding only) {
    String says =
        "This deadline only applies to some cases, and "
            + only.why()
            + ". It will be set when that is recorded.";
    return new CalculatedLimit(Optional.empty(), Optional.empty(), says, 0);
  }

  /** Returns the step's own limits, plus those counted back from a later planned step. */
  private List<TimeLimit> limits(Step step) {
    List<TimeLimit> back = leadTimes.countedBack(step.id(), review);
    return back.isEmpty()
        ? step.limits()
        : Stream.concat(step.limits().stream(), back.stream()).toList();
  }

  private List<StepDeadline> expandRecurrence(
      TimeLimit limit, StepStatus standing, StepDeadline due) {
    return limit.shape() instanceof TimeLimitShape.Again again
        ? new RecurringDeadlines(review, clock, leadTimes.steps(), about).of(again, standing, due)
        : List.of(due);
  }

  private StepDeadline opened(StepStatus standing, LeadTime.EarliestDate opening) {
    Owner owner = standing.step().owner();
    CalculatedLimit calculated =
        new CalculatedLimit(
            Optional.of(opening.opens()), Optional.empty(), opening.says(), opening.place());
    return due(
        standing,
        opening.limit(),
        calculated,
        Optional.empty(),
        new OwedBy(owner.code(), owner.name()));
  }

  /** The responsible party. */
  private record OwedBy(String code, String name) {}

  /** A disputed decision is owed by its current escalation level, if that is known. */
  private Owner owes(StepStatus standing) {
    return standing.escalationPosition().isPresent() && !standing.isDone()
        ? standing.takenBy(escalationDeadlines.facts()).orElse(standing.step().owner())
        : standing.step().owner();
  }

  /**
   * Each asked agency that has not answered owes individually. Until any is asked, they owe as a
   * group.
   */
  private List<OwedBy> owing(StepStatus standing) {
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
  private Optional<ExtensionCalculator.ExtendedDate> individualDeadline(
      Step step, TimeLimit limit, OwedBy owedBy) {
    boolean has = !limit.target() && (limit.shape().hasDeadline() || isSetByCase(limit));
    return has && owedBy.code().startsWith(AGENCY)
        ? review
            .individualDeadline(step.id(), owedBy.code().substring(AGENCY.length()))
            .map(
                day ->
                    new ExtensionCalculator.ExtendedDate(
                        day, "Different deadline for this agency: " + LondonTime.format(day)))
        : Optional.empty();
  }

  private static boolean isSetByCase(TimeLimit limit) {
    return limit.shape() instanceof TimeLimitShape.SetByCase;
  }

  private String name(String agency) {
    return Optional.ofNullable(framework.agencies().get(agency)).map(Agency::name).orElse(agency);
  }

  private StepDeadline due(
      StepStatus standing,
      TimeLimit limit,
      CalculatedLimit calculated,
      Optional<ExtensionCalculator.ExtendedDate> given,
      OwedBy owedBy) {
    Optional<LocalDate> extended = given.map(ExtensionCalculator.ExtendedDate::day);
    Optional<Instant> before =
        extended
            .map(LondonTime::endOf)
            .or(() -> calculated.closes().map(DeadlineCalculation::tooLateFrom));
    String says =
        extended
            .filter(day -> calculated.closes().isPresent())
            .flatMap(day -> given)
            .map(extendedDate -> extendedDate.how() + ". Original deadline: " + calculated.says())
            .orElse(calculated.says());
    return new StepDeadline(
            review.id(),
            standing.step().id(),
            standing.step().taskName(),
            limit.rule(),
            owedBy.code(),
            owedBy.name(),
            limit.target(),
            state(standing, limit, before, isRunning(standing, limit, calculated)),
            calculated.closes(),
            calculated.opens(),
            before,
            says,
            calculated.anchorPlace(),
            extended.flatMap(day -> calculated.closes().map(DeadlineCalculation::day)),
            calculated.barred())
        .met(standing.met());
  }

  /**
   * An endorser who sent a decision back has answered, and owes nothing until there is a new
   * decision. The decision itself is owed again, under its own limit.
   */
  private static boolean done(StepStatus standing) {
    return standing.state() == State.MET
        || (standing.state() == State.RETURNED && standing.step() instanceof Step.Endorsement);
  }

  /** Returns whether a limit without a due date is nevertheless running. */
  private static boolean isRunning(
      StepStatus standing, TimeLimit limit, CalculatedLimit calculated) {
    return limit.shape() instanceof TimeLimitShape.SetByCase
        ? standing.state() != State.WAITS
        : calculated.opens().isPresent() || calculated.barred().isPresent();
  }

  private StepDeadline.State state(
      StepStatus standing, TimeLimit limit, Optional<Instant> before, boolean runs) {
    if (done(standing)) {
      return standing.met().isPresent()
              && before.isPresent()
              && !standing.met().get().start().isBefore(before.get())
          ? StepDeadline.State.MET_LATE
          : StepDeadline.State.MET;
    }
    if (before.isEmpty()) {
      return runs ? StepDeadline.State.OPEN : StepDeadline.State.NOT_YET_RUNNING;
    }
    return about.isBefore(before.get()) || limit.target()
        ? StepDeadline.State.OPEN
        : StepDeadline.State.OVERDUE;
  }
}
