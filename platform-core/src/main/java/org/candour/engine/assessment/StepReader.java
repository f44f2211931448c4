package org.candour.engine.assessment;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.candour.domain.framework.Framework;
import org.candour.domain.pathway.DecisionOption;
import org.candour.domain.pathway.MeetingTask;
import org.candour.domain.pathway.OutcomeEffect;
import org.candour.domain.pathway.OutsideApproval;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.PolicyGap;
import org.candour.domain.pathway.PublicationRules;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;
import org.candour.domain.pathway.TimeLimitShape;
import org.candour.domain.rule.Rule;
import org.candour.domain.time.EventTime;
import org.candour.domain.time.WorkingCalendar;
import org.candour.engine.assessment.StepStatus.State;
import org.candour.engine.validation.KnownEntry;

/**
 * Derives the status of each step of one review. Steps refer to each other, so each is computed on
 * first use and memoised.
 */
public final class StepReader {
  private final ReviewType type;
  private final ReviewJournalIndex review;
  private final DutyStatusReader duties;
  private final DecisionStatusReader decisions;
  private final CaseJournalIndex index;
  private final StepItemsReader items;
  private final StepGuardReader guards;

  private final StepDeadlineBuilder deadlines;
  private final Function<ReviewJournalIndex, StepReader> asItWas;
  private final SubjectDuties subjects;
  private final Optional<ReviewEnding> closed;
  private final Optional<CarriedDecision> carried;
  private final SentRequests sent;
  private final Map<String, Step> byId;
  private final Map<String, StepStatus> cache = new HashMap<>();

  /**
   * Creates a reader.
   *
   * @param ended an ending imposed from outside; empty if only the review's own steps can end it
   * @param carried the earlier review's decision that it reads as its own
   */
  public StepReader(
      Framework framework,
      ReviewType type,
      ReviewJournalIndex review,
      CaseJournalIndex index,
      WorkingCalendar calendar,
      Instant about,
      Map<String, DeemedAnswer> silent,
      Optional<ReviewEnding> ended,
      Optional<CarriedDecision> carried,
      SentRequests sent) {
    this.sent = sent;
    this.type = type;
    this.carried = carried;
    this.review = review;
    this.duties = new DutyStatusReader(type, review, framework.register(), index.facts());
    this.decisions = new DecisionStatusReader(type, review, framework.escalationPaths(), silent);
    this.index = index;
    this.items = new StepItemsReader(type, review, index, about);
    this.closed = ended.or(this::recordedEnding);
    this.guards =
        new StepGuardReader(type, review, index, items, this::of, this::asFollowed, this::recorded);
    this.byId = type.byId();
    SubjectDuties.Deadlines deadlinesFor =
        (facts, death, extendedBefore) -> {
          TimeLimitCalculator calculator =
              new TimeLimitCalculator(
                  calendar,
                  new AnchorResolver(
                      index, facts, review, calendar, this::asFollowed, Optional.empty()),
                  death);
          return new StepDeadlineBuilder(
              framework,
              type,
              review,
              calculator,
              new ExtensionCalculator(type, review, calculator, extendedBefore),
              new LeadTime(type, this::of, calendar),
              new RequestTimes(type, review, index, this::of, guards::evaluate, sent),
              new EscalationDeadlines(review, index.facts(), calendar, about),
              criterion -> guards.evaluate(criterion, facts),
              about);
        };
    this.deadlines = deadlinesFor.apply(index.facts(), Optional.empty(), Long.MAX_VALUE);
    this.asItWas =
        earlier ->
            new StepReader(
                framework, type, earlier, index, calendar, about, silent, ended, carried, sent);
    this.subjects = new SubjectDuties(index, review, guards::evaluate, deadlinesFor);
  }

  /**
   * Returns the status of every step. Deadlines are calculated last, once all steps have been read,
   * because a limit may count from a later step, such as an endorsement that sends a decision back.
   */
  public List<StepStatus> all() {
    List<StepStatus> states = new ArrayList<>(type.steps().size());
    for (Step step : type.steps()) {
      states.add(of(step.id()));
    }
    List<StepStatus> dated = new ArrayList<>(states.size());
    Withdrawals withdrawals = new Withdrawals(type, review, index.journal(), this::dueOf);
    FirstSignOff signOffs = new FirstSignOff(type, review, index.journal());
    states.replaceAll(signOffs::applyTo);
    for (StepStatus state : withRecurrencesEnded(states)) {
      dated.add(
          withdrawals.apply(
              withDeadlines(keepingReceivedReturns(keepingOwedReturns(state)))
                  .plannedFor(planned(state)),
              canReopen(state.step())));
    }
    return List.copyOf(dated);
  }

  private boolean canReopen(Step step) {
    return closed.isEmpty() || closed.get().stillAllows(step);
  }

  /** Also reopens a notice for a subject whom it did not cover. No other step waits for that. */
  private StepStatus withDeadlines(StepStatus status) {
    Step step = status.step();
    if (step.sameAs().isPresent()) {
      return subjects.withEarlierNotices(status.withDeadlines(dueOf(status)));
    }
    if (status.state() == State.NOT_ASKED || step.isReplaced() || !subjects.distinguishes(step)) {
      return status.withDeadlines(dueOf(status));
    }
    StepStatus latest = subjects.apply(status, canReopen(step));
    List<StepDeadline> ofItems = items.deadlines(latest);
    return ofItems.isEmpty() ? latest : latest.withDeadlines(ofItems);
  }

  /**
   * Keeps a step open while a requested return has neither arrived nor been closed, even after the
   * decision, for as long as a report could still use it. Other steps are read as if it were no
   * longer needed, so it holds nothing up.
   */
  private StepStatus keepingOwedReturns(StepStatus status) {
    if (status.state() != State.NOT_ASKED || !outlastsDecision(status.step()) || !awaitsReport()) {
      return status;
    }
    StepStatus underlying = whileOpen(status.step());
    return underlying.state() == State.OPEN ? underlying.asOwedAfterDecision() : status;
  }

  /** Whether a step's returns were requested before a decision, and have not all been settled. */
  private boolean outlastsDecision(Step step) {
    return !type.isMatter()
        && step instanceof Step.Obligation duty
        && type.asksForReturn(duty)
        && duty.recurrence().isEmpty()
        && duties.owed(duty)
        && overtakingDecision(duty)
            .map(StepStatus::step)
            .or(() -> closed.flatMap(ReviewEnding::by))
            .filter(ending -> !type.precedes(ending.id(), duty.id()) && wasRequested(duty))
            .isPresent();
  }

  /** Returns when an overtaken step stopped being owed, which can be after the decision. */
  private EventTime owedUntil(Step step, EventTime decided) {
    return reportSettled()
        .filter(settled -> settled.start().isAfter(decided.start()) && outlastsDecision(step))
        .orElse(decided);
  }

  /** Returns when the report was sent or, if it has not been, when its last decision was made. */
  private Optional<EventTime> reportSettled() {
    Comparator<EventTime> byTime = Comparator.comparing(EventTime::start);
    return type.report()
        .flatMap(
            report ->
                report.sentAt().stream()
                    .flatMap(id -> of(id).met().stream())
                    .min(byTime)
                    .or(
                        () ->
                            report.decisions().stream()
                                .flatMap(id -> of(id).met().stream())
                                .max(byTime)));
  }

  /** A review that was set aside keeps the returns that had come, and closes the rest. */
  private StepStatus keepingReceivedReturns(StepStatus status) {
    if (status.state() != State.NOT_ASKED
        || !(status.step().owner() instanceof Owner.ByAgency)
        || closed.filter(ending -> ending.by().isEmpty()).isEmpty()) {
      return status;
    }
    StepStatus asked = withDeadlines(whileOpen(status.step()));
    Set<String> unanswered = asked.awaited();
    unanswered.addAll(asked.closed());
    return asked.byAgency().isEmpty()
        ? status
        : status.answeredBy(asked.byAgency()).closedFor(unanswered);
  }

  private boolean awaitsReport() {
    List<StepStatus> sending =
        type.report().stream().flatMap(report -> report.sentAt().stream()).map(this::of).toList();
    return sending.stream().noneMatch(status -> status.state() == State.MET)
        && !sending.stream().allMatch(StepStatus::isDone);
  }

  /**
   * Whether the request went out: its own step was done or, without one, no earlier step lapsed.
   */
  private boolean wasRequested(Step returns) {
    if (sent.includes(returns, review)) {
      return true;
    }
    List<Step> requests = type.requestsFor(returns.id());
    if (!requests.isEmpty()) {
      return requests.stream().anyMatch(request -> of(request.id()).state() == State.MET);
    }
    return type.steps().stream()
        .filter(
            step ->
                !(step.owner() instanceof Owner.ByAgency) && type.precedes(step.id(), returns.id()))
        .map(step -> of(step.id()))
        .noneMatch(earlier -> earlier.state() == State.NOT_ASKED && !earlier.waitsFor().isEmpty());
  }

  /**
   * Stops a review's open-ended recurring duties once all its other steps are done. Recurring
   * duties of the case itself continue.
   */
  private List<StepStatus> withRecurrencesEnded(List<StepStatus> all) {
    boolean over =
        !type.isOfCase()
            && all.stream().anyMatch(s -> s.state() == State.MET)
            && all.stream()
                .allMatch(
                    s -> s.isDone() || recursIndefinitely(s.step()) || items.lapses(s.step()));
    if (over) {
      return all.stream()
          .map(
              s -> s.isDone() ? s : StepStatus.withoutDetails(s.step(), State.NOT_ASKED, List.of()))
          .toList();
    }
    return all;
  }

  /** Returns whether the duty recurs and no remaining step can end it. */
  private boolean recursIndefinitely(Step step) {
    return step instanceof Step.Obligation duty
        && !duty.items().reportsOnActions()
        && duty.recurrence()
            .map(again -> again.until().map(id -> of(id).isDone()).orElse(true))
            .orElse(false);
  }

  private Optional<EventTime> planned(StepStatus status) {
    return review.planned(status.step().id()).map(ReviewJournalIndex.Planned::on);
  }

  /** Returns a step's deadlines. Call it only when every step they may count from can be read. */
  List<StepDeadline> dueOf(StepStatus status) {
    if (carried
        .filter(made -> made.decides(status.step()) || CarriedDecision.isSettled(status))
        .isPresent()) {
      return List.of();
    }
    List<StepDeadline> ofItems = items.deadlines(status);
    List<StepDeadline> due = ofItems.isEmpty() ? ownDeadlines(status) : ofItems;
    return status.overtaken()
        ? overtakingDecision(status.step())
            .flatMap(StepStatus::met)
            .map(decided -> owedUntil(status.step(), decided))
            .map(end -> due.stream().map(d -> d.overtakenAt(end)).toList())
            .orElse(due)
        : due;
  }

  /** A deferred decision keeps the dates that it had, if they had started to run. */
  private List<StepDeadline> ownDeadlines(StepStatus status) {
    return review
        .beforeDeferral(status.step().id())
        .map(earlier -> asItWas.apply(earlier).deadlines.of(status))
        .filter(due -> due.stream().anyMatch(deadline -> deadline.dueBefore().isPresent()))
        .orElseGet(() -> deadlines.of(status));
  }

  /**
   * Returns a step's status without deadlines. A step in a dependency cycle waits for itself;
   * framework validation rejects such cycles.
   */
  StepStatus of(String id) {
    StepStatus known = cache.get(id);
    if (known == null) {
      Step step = Optional.ofNullable(byId.get(id)).orElseThrow();
      cache.put(id, StepStatus.withoutDetails(step, State.WAITS, List.of()));
      known = computeStatus(step);
      cache.put(id, known);
    }
    return known;
  }

  /**
   * Returns a step as those after it read it. One that an earlier review settled has been passed.
   */
  private StepStatus asFollowed(String id) {
    StepStatus status = of(id);
    return carried
        .filter(
            made ->
                CarriedDecision.isSettled(status)
                    && guards.guarded(status.step()).state() != State.NOT_ASKED)
        .map(made -> made.asPassed(status.step()))
        .orElse(status);
  }

  /** Returns what ended the review, if it has ended. */
  public Optional<ReviewEnding> closed() {
    return closed;
  }

  /** Returns the gap that a decision has run into, unless a review opened since carries it on. */
  public Optional<PolicyGap> gapReached() {
    return PolicyGap.in(type).stream()
        .filter(gap -> gap.option().isPresent())
        .filter(
            gap -> {
              StepStatus made = of(gap.step().id());
              return made.state() == State.MET
                  && made.outcome().equals(gap.option())
                  && otherReviews()
                      .noneMatch(
                          other -> other.opening().sequence() > made.sequence().orElseThrow());
            })
        .findFirst();
  }

  /** Returns the case's other reviews, except any that was a mistake or gave way to this one. */
  private Stream<ReviewJournalIndex> otherReviews() {
    SetAsideReviews setAside = SetAsideReviews.in(index.journal());
    return index.reviews().stream()
        .filter(other -> !setAside.isMistake(other.id()))
        .filter(other -> !setAside.carriedOnBy(other.id()).equals(review.id()));
  }

  /** The steps with an outcome that ends the review. */
  private record ClosingSteps(List<Step> all) {}

  private Optional<ReviewEnding> recordedEnding() {
    ClosingSteps closing =
        type.derivedFromSteps(
            ClosingSteps.class,
            () -> new ClosingSteps(type.steps().stream().filter(Step::mayClose).toList()));
    for (Step step : closing.all()) {
      Optional<ReviewEnding> ending = ends(step);
      if (ending.isPresent()) {
        return ending;
      }
    }
    return Optional.empty();
  }

  private Optional<ReviewEnding> ends(Step step) {
    return recorded(step)
        .filter(stepStatus -> stepStatus.state() == State.MET)
        .filter(
            stepStatus ->
                stepStatus.outcome().map(step::effect).map(OutcomeEffect::closes).orElse(false))
        .filter(stepStatus -> keptOpenBy(stepStatus).isEmpty())
        .map(
            stepStatus ->
                new ReviewEnding(
                    Optional.of(step),
                    stepStatus.outcomeLabel().orElse(""),
                    rule(step, stepStatus),
                    stepStatus.since().orElseThrow()));
  }

  /** Returns the completed step because of which an outcome does not end the review. */
  private Optional<Step> keptOpenBy(StepStatus status) {
    if (status.state() != State.MET || !(status.step() instanceof Step.Decision decision)) {
      return Optional.empty();
    }
    return status.outcome().stream()
        .flatMap(outcome -> decision.effect(outcome).unlessDone().stream())
        .flatMap(id -> type.step(id).stream())
        .filter(other -> recorded(other).filter(done -> done.state() == State.MET).isPresent())
        .findFirst();
  }

  private StepStatus sayingWhyOpen(StepStatus status) {
    return keptOpenBy(status)
        .map(
            done ->
                status.with(
                    status
                        .result()
                        .labelled(
                            status.outcomeLabel().orElse("")
                                + ". The review goes on, because this has been done: “"
                                + done.doneName()
                                + "”")))
        .orElse(status);
  }

  private static Rule rule(Step step, StepStatus stepStatus) {
    return step instanceof Step.Decision decision
        ? stepStatus
            .outcome()
            .flatMap(decision::option)
            .flatMap(DecisionOption::rule)
            .orElse(decision.rule())
        : step.rule();
  }

  /** Steps still outstanding when the review ends are no longer required. */
  private StepStatus computeStatus(Step step) {
    StepStatus status = unlessPublishedEarlier(unlessOvertaken(whileOpen(step)));
    return status.isDone()
        ? sayingWhyOpen(status)
        : closed()
            .filter(closed -> !closed.stillAllows(step))
            .map(
                closed ->
                    StepStatus.withoutDetails(
                        step, State.NOT_ASKED, List.of(closed.reason(step.name()))))
            .orElse(status);
  }

  /** A report that was published under an earlier version of the policy awaits no approval. */
  private StepStatus unlessPublishedEarlier(StepStatus status) {
    Step step = status.step();
    boolean published =
        !status.isDone()
            && OutsideApproval.in(type).stream()
                .filter(approval -> approval.includes(step.id()))
                .filter(approval -> review.firstRecord(approval.sending().id()).isEmpty())
                .flatMap(approval -> type.from(approval.reply().id()).stream())
                .filter(later -> type.step(later).flatMap(PublicationRules::of).isPresent())
                .flatMap(later -> review.firstRecord(later).stream())
                .anyMatch(entry -> entry.entry().metadata().framework() != review.version());
    return published
        ? StepStatus.withoutDetails(step, State.NOT_ASKED, List.of(BypassedSteps.reason(step)))
        : status;
  }

  /** Closes an outstanding step once the decision that it was needed for has been made. */
  private StepStatus unlessOvertaken(StepStatus status) {
    Optional<StepStatus> decision =
        status.isDone() ? Optional.empty() : overtakingDecision(status.step());
    return decision.isEmpty()
        ? status
        : new OvertakenSteps(type, review, index).close(status, decision.get());
  }

  /** Booking a meeting, or sending its papers, has no purpose once its decision is made. */
  private Optional<String> decisionPreparedBy(Step step) {
    return step instanceof Step.Obligation duty
        ? duty.completedBy(MeetingTask.Kind.BOOKING)
            .or(() -> duty.completedBy(MeetingTask.Kind.PAPERS))
            .filter(decision -> !type.precedes(step.id(), decision))
        : Optional.empty();
  }

  /** Reads only what was recorded, because the decision's own guard may refer back to the step. */
  private Optional<StepStatus> overtakingDecision(Step step) {
    return step.guard()
        .neededUntil()
        .or(() -> decisionPreparedBy(step))
        .map(byId::get)
        .flatMap(this::recorded)
        .filter(decision -> decision.state() == State.MET);
  }

  private StepStatus whileOpen(Step step) {
    if (carried.filter(made -> made.settles(step)).isPresent()) {
      return recorded(step)
          .filter(StepStatus::isDone)
          .orElseGet(() -> CarriedDecision.settled(step));
    }
    if (step instanceof Step.Obligation duty
        && review.isDoneOutside(duty.id())
        && duty.recurrence().isEmpty()
        && !duty.items().reportsOnActions()) {
      // The people and agencies that it covered are added to the case only afterwards.
      return duties.recorded(duty).orElseThrow();
    }
    if (step instanceof Step.Obligation duty && duty.isReplaced()) {
      return duties
          .recorded(duty)
          .orElseGet(
              () ->
                  duties.answered(
                      duty, StepStatus.withoutDetails(duty, State.NOT_ASKED, List.of())));
    }
    if (step.doneWith().isPresent()) {
      return recorded(step).orElseGet(() -> followingAnother(step, step.doneWith().get()));
    }
    if (step.opens().isPresent()) {
      return byOpening(step, step.opens().get());
    }
    if (StepItemsReader.handles(step)) {
      return items.status(step, recorded(step), () -> guards.guarded(step));
    }
    if (step instanceof Step.Obligation duty && duty.recurrence().isPresent()) {
      return recurringStatus(duty, duty.recurrence().get());
    }
    if (step instanceof Step.Obligation duty && !duty.guard().answered().isEmpty()) {
      return followUpStatus(duty);
    }
    return recorded(step)
        .orElseGet(
            () -> {
              StepStatus open = guardedUnlessSent(step);
              if (step instanceof Step.Obligation duty) {
                return duties.answered(duty, open);
              }
              if (step instanceof Step.Endorsement endorsement) {
                return open.answering(decisions.sentBack(endorsement));
              }
              return open;
            });
  }

  /** Nothing that a move puts before a step holds up the requests that had been sent for it. */
  private StepStatus guardedUnlessSent(Step step) {
    return sent.includes(step, review)
        ? StepStatus.withoutDetails(step, State.OPEN, List.of())
        : guards.guarded(step);
  }

  /** If the review was already open, the duty is done as soon as it is owed. */
  private StepStatus byOpening(Step step, String next) {
    StepStatus own = guards.guarded(step);
    Optional<KnownEntry> opening =
        otherReviews()
            .filter(other -> other.type().equals(next))
            .map(ReviewJournalIndex::opening)
            .findFirst();
    if (own.state() != State.OPEN || opening.isEmpty()) {
      return own;
    }
    StepStatus met = StepStatus.met(step, opening.get(), "done", "Review opened");
    return step.guard()
        .prerequisites()
        .flatMap(after -> of(after.step()).since().stream())
        .filter(owed -> owed.start().isAfter(opening.get().happened().start()))
        .max(Comparator.comparing(EventTime::start))
        .map(met::metAt)
        .orElse(met);
  }

  /** A duty that is done with another step is required only if that step is. */
  private StepStatus followingAnother(Step step, String other) {
    StepStatus own = guards.guarded(step);
    if (own.state() == State.NOT_ASKED) {
      return own;
    }
    return review
        .firstRecord(other)
        .map(entry -> StepStatus.met(step, entry, "done", "Done"))
        .orElseGet(
            () ->
                of(other).isDone()
                    ? StepStatus.withoutDetails(step, State.NOT_ASKED, List.of())
                    : own);
  }

  /**
   * An agency is asked as soon as it gives the qualifying answer to an earlier step. More may be
   * added until all have answered that step.
   */
  private StepStatus followUpStatus(Step.Obligation duty) {
    List<StepStatus> missing =
        duty.guard().answered().stream()
            .map(how -> of(how.step()))
            .filter(earlier -> !earlier.isDone())
            .toList();
    if (!missing.isEmpty()) {
      StepStatus open = duties.answered(duty, guardedUnlessSent(duty));
      return duties.owed(duty)
          ? open
          : open.waitingFor(List.of(WaitingReasons.prerequisiteMissing(duty, missing)));
    }
    return duties.asksAny(duty)
        ? duties.recorded(duty).orElseGet(() -> duties.answered(duty, guardedUnlessSent(duty)))
        : StepStatus.withoutDetails(duty, State.NOT_ASKED, List.of());
  }

  /** A recurring duty stays open until the step that ends it is met. */
  private StepStatus recurringStatus(Step.Obligation duty, TimeLimitShape.Again again) {
    boolean over = again.until().map(id -> of(id).state() == State.MET).orElse(false);
    return over
        ? duties
            .recorded(duty)
            .orElseGet(() -> StepStatus.withoutDetails(duty, State.NOT_ASKED, List.of()))
        : guards.guarded(duty);
  }

  private Optional<StepStatus> recorded(Step step) {
    if (step instanceof Step.Decision decision) {
      return carried
          .filter(made -> made.decides(decision))
          .map(CarriedDecision::status)
          .or(() -> decisions.recorded(decision));
    }
    return step instanceof Step.Endorsement endorsement
        ? decisions.recorded(endorsement)
        : duties.recorded((Step.Obligation) step);
  }
}
