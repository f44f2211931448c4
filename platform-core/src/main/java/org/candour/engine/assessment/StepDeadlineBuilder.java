package org.candour.engine.assessment;

import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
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
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;
import org.candour.domain.pathway.TimeLimit;
import org.candour.domain.pathway.TimeLimitShape;
import org.candour.domain.rule.Enforcement;
import org.candour.domain.time.BlackoutDays;
import org.candour.domain.time.DeadlineCalculation;
import org.candour.domain.time.DueDates;
import org.candour.domain.time.EventTime;
import org.candour.domain.time.LondonTime;
import org.candour.engine.assessment.StepStatus.State;
import org.candour.engine.assessment.TimeLimitCalculator.CalculatedLimit;
import org.candour.engine.validation.KnownEntry;

/** Turns a step's time limits into deadlines, each with its owner and due time. */
record StepDeadlineBuilder(
    Framework framework,
    ReviewType type,
    ReviewJournalIndex review,
    TimeLimitCalculator clock,
    ExtensionCalculator extensions,
    LeadTime leadTimes,
    RequestTimes requests,
    EscalationDeadlines escalationDeadlines,
    Function<Criterion, Finding> evaluator,
    Instant about) {

  private static final String AGENCY = "agency:";

  List<StepDeadline> of(StepStatus status) {
    if (status.undated() || (status.state() == State.NOT_ASKED && !status.overtaken())) {
      return List.of();
    }
    List<StepDeadline> all = new ArrayList<>();
    LastAllowedDay lastAllowed = new LastAllowedDay(barredDays(status.step()));
    Map<String, List<SentRequests.Given>> kept = requests.kept().dates(status.step(), review);
    for (TimeLimit limit : limits(status.step())) {
      Optional<Finding> only = limit.onlyWhen().map(evaluator);
      if (only.filter(finding -> finding.answer() == Answer.NO).isPresent()) {
        continue;
      }
      Optional<CalculatedLimit> unknown =
          only.filter(finding -> finding.answer() == Answer.NOT_KNOWN)
              .map(StepDeadlineBuilder::undetermined);
      Function<TimeLimitCalculator, Count> counter =
          calculator ->
              count(status.step(), limit, calculator.forStep(status), unknown, lastAllowed);
      Count common = counter.apply(clock);
      boolean fromRequest = limit.countsFromRequest();
      Function<String, Count> ofAgency =
          agency -> {
            List<SentRequests.Given> given = kept.get(agency);
            if (given != null) {
              return count(status, given.get(0));
            }
            return fromRequest
                ? counter.apply(clock.withRequest(requests.of(status, agency)))
                : common;
          };
      if ((fromRequest || !kept.isEmpty()) && done(status) && !status.byAgency().isEmpty()) {
        all.add(ofAllReturns(status, ofAgency));
      } else {
        for (OwedBy owedBy : owing(status)) {
          Count count = owedBy.agency().map(ofAgency).orElse(common);
          all.addAll(expandRecurrence(count, status, due(status, count, owedBy)));
        }
      }
      for (String agency : new TreeSet<>(status.closed())) {
        Optional.ofNullable(review.closedReturns(status.step().id()).get(agency))
            .flatMap(
                closure ->
                    due(status, ofAgency.apply(agency), owedBy(agency))
                        .missedBy(closure.happened()))
            .ifPresent(all::add);
      }
    }
    if (!kept.isEmpty()) {
      for (OwedBy owedBy : owing(status)) {
        owedBy
            .agency()
            .map(kept::get)
            .orElse(List.of())
            .forEach(given -> all.add(due(status, count(status, given), owedBy)));
      }
    }
    leadTimes.of(status.step().id(), about).forEach(opening -> all.add(opened(status, opening)));
    escalationDeadlines.of(status).ifPresent(all::add);
    // The date that an agency was given replaces each of the step's limits.
    return kept.isEmpty() ? all : all.stream().distinct().toList();
  }

  /** Counts a limit that an agency keeps from before a move to another version. */
  private Count count(StepStatus status, SentRequests.Given given) {
    return count(
        status.step(),
        given.limit(),
        clock,
        Optional.of(given.calculated()),
        new LastAllowedDay(List.of()));
  }

  /** A limit as counted for all who owe its step or, from a request, for one agency. */
  private record Count(
      TimeLimit limit,
      TimeLimitCalculator clock,
      CalculatedLimit calculated,
      Optional<ExtensionCalculator.ExtendedDate> extended) {
    Optional<Instant> dueBefore() {
      return extended
          .map(common -> LondonTime.endOf(common.day()))
          .or(() -> calculated.closes().map(DeadlineCalculation::tooLateFrom));
    }
  }

  private Count count(
      Step step,
      TimeLimit limit,
      TimeLimitCalculator calculator,
      Optional<CalculatedLimit> fixed,
      LastAllowedDay lastAllowed) {
    Optional<ExtensionCalculator.ExtendedDate> extended = extensions.to(step, limit);
    CalculatedLimit calculated =
        fixed.orElseGet(
            () ->
                lastAllowed.apply(
                    calculator.calculate(
                        limit, extended.map(ExtensionCalculator.ExtendedDate::day))));
    // The anchor may have been corrected since; an extension must never shorten a deadline.
    return new Count(
        limit,
        calculator,
        calculated,
        extended.filter(
            later ->
                calculated.closes().map(own -> !later.day().isBefore(own.day())).orElse(true)));
  }

  /**
   * Returns the one deadline of a completed step whose agencies each had their own: that of a late
   * return if there was one, and otherwise the last.
   */
  private StepDeadline ofAllReturns(StepStatus status, Function<String, Count> counts) {
    List<StepDeadline> each = new ArrayList<>();
    for (String agency : new TreeSet<>(status.byAgency().keySet())) {
      StepStatus answered =
          review
              .answersOf(agency, status.step().id())
              .findFirst()
              .map(answer -> status.metAt(answer.happened()))
              .orElse(status);
      each.add(due(answered, counts.apply(agency), owedBy(agency)));
    }
    StepDeadline shown =
        Collections.max(
            each,
            Comparator.comparing((StepDeadline due) -> due.state() == StepDeadline.State.MET_LATE)
                .thenComparing(StepDeadline.SOONEST));
    Owner owner = status.step().owner();
    return new StepDeadline(
        shown.requirement(),
        StepDeadline.Party.of(owner.code(), owner.name()),
        shown.basis(),
        shown.dueBefore(),
        shown.message(),
        shown.state(),
        shown.met());
  }

  /** Returns the days on which the step is always refused. */
  private List<BlackoutDays> barredDays(Step step) {
    boolean mayBar = false;
    for (TimeLimit limit : step.limits()) {
      mayBar |= !limit.shape().hasDeadline();
    }
    if (!mayBar) {
      return List.of();
    }
    return step.limits().stream()
        .filter(limit -> !limit.shape().hasDeadline() && !isSetByCase(limit))
        .filter(limit -> limit.rule().level() == Enforcement.REFUSE)
        .filter(
            limit ->
                limit
                    .onlyWhen()
                    .map(evaluator)
                    .map(found -> found.answer() == Answer.YES)
                    .orElse(true))
        .flatMap(limit -> clock.calculate(limit, Optional.empty()).barred().stream())
        .toList();
  }

  /** A conditional limit does not start until it is known whether it applies. */
  private static CalculatedLimit undetermined(Finding only) {
    String message =
        "This deadline only applies to some cases, and "
            + only.why()
            + ". It will be set when that is recorded.";
    return new CalculatedLimit(Optional.empty(), Optional.empty(), message, 0);
  }

  /** Returns the step's own limits, plus those counted back from a later planned step. */
  private List<TimeLimit> limits(Step step) {
    List<TimeLimit> own = step.limits();
    if (own.isEmpty()
        && !step.isReplaced()
        && !leadTimes.type().isMatter()
        && step.owner() instanceof Owner.ByAgency) {
      // Agencies are listed, asked and chased by their deadlines, so each needs an undated one.
      own =
          List.of(
              new TimeLimit(
                  step.rule(),
                  new TimeLimitShape.SetByCase("The policy does not set a deadline."),
                  false,
                  Optional.empty()));
    }
    List<TimeLimit> back = leadTimes.countedBack(step.id(), review);
    return back.isEmpty() ? own : Stream.concat(own.stream(), back.stream()).toList();
  }

  private List<StepDeadline> expandRecurrence(Count count, StepStatus status, StepDeadline due) {
    return count.limit().shape() instanceof TimeLimitShape.Again again
        ? new RecurringDeadlines(review, count.clock(), leadTimes.steps(), about)
            .of(again, status, due)
        : List.of(due);
  }

  private StepDeadline opened(StepStatus status, LeadTime.EarliestDate opening) {
    Owner owner = status.step().owner();
    CalculatedLimit calculated =
        new CalculatedLimit(
            Optional.of(opening.opens()), Optional.empty(), opening.message(), opening.sequence());
    return due(
        status,
        new Count(opening.limit(), clock, calculated, Optional.empty()),
        new OwedBy(owner.code(), owner.name()));
  }

  /** The responsible party. */
  private record OwedBy(String code, String name) {
    Optional<String> agency() {
      return StepDeadline.agencyOf(code);
    }
  }

  private OwedBy owedBy(String agency) {
    return new OwedBy(AGENCY + agency, name(agency));
  }

  /** A disputed decision is owed by its current escalation level, if that is known. */
  private Owner responsibleParty(StepStatus status) {
    return status.escalationPosition().isPresent() && !status.isDone()
        ? status.takenBy(escalationDeadlines.facts()).orElse(status.step().owner())
        : status.step().owner();
  }

  /**
   * Each asked agency that has not answered owes individually. Until any is asked, they owe as a
   * group.
   */
  private List<OwedBy> owing(StepStatus status) {
    Owner owner = responsibleParty(status);
    if (!(owner instanceof Owner.ByAgency)) {
      return List.of(new OwedBy(owner.code(), owner.name()));
    }
    Set<String> open =
        owner instanceof Owner.ByAgency each
            ? new AskedAgencies(type, review, framework.register()).of(status.step(), each)
            : new TreeSet<>();
    open.removeAll(status.byAgency().keySet());
    open.removeAll(status.closed());
    if (open.isEmpty()) {
      return List.of(new OwedBy(owner.code(), owner.name()));
    }
    return open.stream().map(this::owedBy).toList();
  }

  /** Returns the agency's individual deadline, which overrides the common one. */
  private Optional<ExtensionCalculator.ExtendedDate> individualDeadline(
      Step step, TimeLimit limit, OwedBy owedBy) {
    boolean hasDeadline = !limit.target() && (limit.shape().hasDeadline() || isSetByCase(limit));
    return hasDeadline && owedBy.code().startsWith(AGENCY)
        ? review
            .individualDeadline(step.id(), owedBy.code().substring(AGENCY.length()))
            .map(
                day ->
                    new ExtensionCalculator.ExtendedDate(
                        day, "Different deadline for this agency: " + LondonTime.format(day)))
        : Optional.empty();
  }

  /** Returns the first date that had passed when it was replaced, if the agency owed it then. */
  private Optional<LocalDate> firstMissed(StepStatus status, Count count, String agency) {
    String step = status.step().id();
    Optional<Instant> asked = requests.of(status, agency).map(request -> request.when().start());
    Optional<Instant> due = count.dueBefore();
    for (Map.Entry<KnownEntry, LocalDate> change : review.individualDeadlines(step, agency)) {
      Optional<Instant> missed =
          due.filter(end -> !change.getKey().happened().start().isBefore(end))
              .filter(end -> asked.filter(end::isAfter).isPresent())
              .filter(
                  end ->
                      review
                          .answersOf(agency, step)
                          .noneMatch(answer -> answer.happened().start().isBefore(end)));
      if (missed.isPresent()) {
        return missed.map(LondonTime::lastDay);
      }
      due = Optional.of(LondonTime.endOf(change.getValue()));
    }
    return Optional.empty();
  }

  private static boolean isSetByCase(TimeLimit limit) {
    return limit.shape() instanceof TimeLimitShape.SetByCase;
  }

  private String name(String agency) {
    return Optional.ofNullable(framework.agencies().get(agency))
        .map(Agency::name)
        .orElseGet(() -> framework.register().agencyName(agency));
  }

  private StepDeadline due(StepStatus status, Count count, OwedBy owedBy) {
    StepDeadline counted = counted(status, count, owedBy);
    if (count.limit().target() || !type.asksForReturn(status.step())) {
      return counted;
    }
    Optional<String> overdue =
        owedBy.agency().filter(agency -> counted.state() == StepDeadline.State.OVERDUE);
    boolean askedAfter =
        overdue.filter(agency -> wasAskedAfter(counted, status, agency)).isPresent();
    boolean needsOwnDate =
        askedAfter || overdue.filter(agency -> isYetToBeAsked(status, agency)).isPresent();
    StepDeadline due = askedAfter ? counted.withoutDateBeforeRequest() : counted;
    return count
        .dueBefore()
        .filter(
            end -> count.calculated().closes().isPresent() && !count.limit().countsFromRequest())
        .map(end -> due.sharing(new StepDeadline.SharedDate(end, needsOwnDate)))
        .orElse(due);
  }

  private boolean isYetToBeAsked(StepStatus status, String agency) {
    return review.reopenedAt(status.step().id()) == 0 && requests.of(status, agency).isEmpty();
  }

  /** Whether a return's date had passed before its agency was first asked for it. */
  private boolean wasAskedAfter(StepDeadline due, StepStatus status, String agency) {

    // A step that is reopened asks again, which does not excuse an agency that was already late.
    Optional<EventTime> asked =
        review.reopenedAt(status.step().id()) > 0
            ? review.naming(agency).map(KnownEntry::happened).findFirst()
            : requests.of(status, agency).map(TimeLimitCalculator.Anchored::when);
    return asked.filter(when -> !when.start().isBefore(due.dueBefore().orElseThrow())).isPresent();
  }

  private StepDeadline counted(StepStatus status, Count count, OwedBy owedBy) {
    TimeLimit limit = count.limit();
    CalculatedLimit calculated = count.calculated();
    // No date binds an agency that has yet to be asked.
    Optional<ExtensionCalculator.ExtendedDate> given =
        individualDeadline(status.step(), limit, owedBy)
            .or(count::extended)
            .filter(date -> calculated.closes().isPresent() || !limit.countsFromRequest());
    Optional<LocalDate> extended = given.map(ExtensionCalculator.ExtendedDate::day);
    Optional<LocalDate> missed =
        individualDeadline(status.step(), limit, owedBy)
            .flatMap(own -> owedBy.agency())
            .flatMap(agency -> firstMissed(status, count, agency));
    Optional<Instant> before =
        extended
            .map(LondonTime::endOf)
            .or(() -> calculated.closes().map(DeadlineCalculation::tooLateFrom));
    String message =
        extended
            .filter(day -> calculated.closes().isPresent())
            .flatMap(day -> given)
            .map(extendedDate -> extendedDate.how() + StepDeadline.ORIGINAL + calculated.message())
            .orElseGet(
                () ->
                    calculated.message() + extended.map(clock.calendar()::closedNotice).orElse(""));
    return new StepDeadline(
        new StepDeadline.Requirement(
            review.id(),
            status.step().id(),
            status.step().taskName(),
            limit.rule(),
            limit.target()),
        StepDeadline.Party.of(owedBy.code(), owedBy.name()),
        new StepDeadline.Basis(
            calculated.closes(),
            calculated.opens(),
            false,
            calculated.anchorSequence(),
            extended.flatMap(day -> calculated.closes().map(DeadlineCalculation::day)),
            owedBy
                .agency()
                .flatMap(agency -> requests.of(status, agency))
                .map(request -> request.when().day()),
            missed,
            Optional.empty(),
            false,
            calculated.barred(),
            count.clock().runningClocks(limit.shape()),
            Optional.empty()),
        before,
        message + missed.map(day -> " " + StepDeadline.missedText(day)).orElse(""),
        state(status, limit, before, isRunning(status, limit, calculated)),
        status.firstMet());
  }

  /**
   * An endorser who sent a decision back has answered, and owes nothing until there is a new
   * decision. The decision itself is owed again, under its own limit.
   */
  private static boolean done(StepStatus status) {
    return status.state() == State.MET
        || (status.state() == State.RETURNED && status.step() instanceof Step.Endorsement);
  }

  /** Returns whether a limit without a due date is nevertheless running. */
  private static boolean isRunning(StepStatus status, TimeLimit limit, CalculatedLimit calculated) {
    return limit.shape() instanceof TimeLimitShape.SetByCase
        ? status.state() != State.WAITS
        : calculated.opens().isPresent() || calculated.barred().isPresent();
  }

  private StepDeadline.State state(
      StepStatus status, TimeLimit limit, Optional<Instant> before, boolean runs) {
    if (done(status)) {
      return status.firstMet().isPresent()
              && before.isPresent()
              && !status.firstMet().get().start().isBefore(before.get())
          ? StepDeadline.State.MET_LATE
          : StepDeadline.State.MET;
    }
    if (before.isEmpty()) {
      return runs ? StepDeadline.State.OPEN : StepDeadline.State.NOT_YET_RUNNING;
    }
    return DueDates.isOverdue(before.get(), limit.target(), about)
        ? StepDeadline.State.OVERDUE
        : StepDeadline.State.OPEN;
  }
}
