package org.candour.deploy.simulation;

import java.time.Instant;
import java.time.LocalDate;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.candour.application.reporting.figures.Measure;
import org.candour.domain.criteria.Facts;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Field;
import org.candour.domain.form.FieldKind;
import org.candour.domain.form.PathwayQuestion;
import org.candour.domain.journal.DecisionEvent;
import org.candour.domain.journal.EntryFlag;
import org.candour.domain.journal.ProgressEvent;
import org.candour.domain.journal.ReviewEvent;
import org.candour.domain.pathway.DecisionOption;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.PublicationRules;
import org.candour.domain.pathway.ReleaseKind;
import org.candour.domain.pathway.Step;
import org.candour.domain.time.EventTime;
import org.candour.domain.time.LondonTime;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.CaseClosure;
import org.candour.engine.assessment.RequestedChanges;
import org.candour.engine.assessment.ReviewEnding;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepDeadline;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.cases.CaseAssessor;
import org.candour.engine.challenges.Challenges;
import org.candour.engine.progress.ClockSpan;
import org.candour.engine.progress.FirstLimit;
import org.candour.engine.progress.ReviewOutcome;
import org.candour.engine.validation.KnownEntry;

/**
 * Dates a case's milestones by the simulation's clock. It takes from the case only what a person
 * sees there: which steps stand as done, with what outcome, and when they are due.
 */
final class CaseDiary {
  private final TalliedReview tallied;
  private final Map<Long, LocalDate> acts = new HashMap<>();
  private final LateDeadlines late = new LateDeadlines();
  private final TalliedExceptions exceptions = new TalliedExceptions();
  private final Set<String> chosen = new HashSet<>();
  private List<StepStatus> firstDecision = List.of();
  private List<StepStatus> firstSending = List.of();

  CaseDiary(TalliedReview tallied) {
    this.tallied = tallied;
  }

  /** Counts a release unless its answer, or an earlier choice, kept the report back. */
  void released(Step step, String answer, LocalDate day) {
    if (PublicationRules.of(step)
            .filter(rules -> rules.kind() == ReleaseKind.REVIEW)
            .map(PublicationRules::withheldIf)
            .filter(
                withheld -> !withheld.contains(answer) && Collections.disjoint(withheld, chosen))
            .isPresent()
        && day.isBefore(tallied.published)) {
      tallied.published = day;
    }
  }

  void note(CaseState state, LocalDate today) {
    state.file().journal().stream().forEach(entry -> acts.putIfAbsent(entry.sequence(), today));
    exceptions.watch(state);
    ReviewStatus review = asLed(state);
    Optional<ReviewOutcome> outcome = ReviewOutcome.of(review);
    // What was sent to an outside body stands, unless its entry is withdrawn.
    boolean sentBack =
        review.steps().stream()
            .anyMatch(
                status -> isOutsideEndorsement(status.step()) && status.history().sentBack() > 0);
    List<StepStatus> decision = outcome.map(ReviewOutcome::decision).stream().toList();
    Optional<DecisionOption> option = outcome.flatMap(CaseDiary::option);
    if (!sentBack || !stands(tallied.decided, firstDecision, state)) {
      firstDecision = decision;
      tallied.decided = finished(decision);
      tallied.outcome = option;
      tallied.replaced.clear();
    } else if (option.isPresent() && !option.equals(tallied.outcome)) {
      tallied.replaced.putIfAbsent(finished(decision), tallied.outcome);
      tallied.outcome = option;
    }
    followCalendar(state);
    if (!sentBack || !stands(tallied.limitMet, firstSending, state)) {
      firstSending = underFirstLimit(review);
      tallied.limitMet = finished(firstSending);
    }
    tallied.acceptedAsComplete =
        review
            .closed()
            .flatMap(ReviewEnding::by)
            .filter(CaseDiary::isOutsideEndorsement)
            .isPresent();
    // The changes that an outside body asks for leave the review concluded when it was.
    if (RequestedChanges.in(review, state.file().journal().known()).findAny().isEmpty()) {
      tallied.signedOff = signedOff(review);
    }
    Optional<LocalDate> passedOn = state.assessment().closure().flatMap(CaseClosure::passedOn);
    tallied.passedOn = passedOn.orElse(TalliedReview.NEVER);
    tallied.closed =
        Collections.min(
            List.of(
                closed(chain(state, review).reduce(review, (earlier, later) -> later), today),
                tallied.passedOn));
    tallied.delays =
        review.delays().stream().map(delay -> passedOn.map(delay::endedBy).orElse(delay)).toList();
    noteChoices(state, review);
    review.steps().stream()
        .filter(StepStatus::doneOutside)
        .forEach(status -> released(status.step(), "", finished(List.of(status))));
  }

  /** Whether steps were finished, by entries that have not since been withdrawn. */
  private static boolean stands(LocalDate finished, List<StepStatus> steps, CaseState state) {
    List<Long> active = state.file().journal().active().map(KnownEntry::sequence).toList();
    return !finished.equals(TalliedReview.NEVER)
        && steps.stream().flatMap(status -> status.sequence().stream()).allMatch(active::contains);
  }

  private static boolean isOutsideEndorsement(Step step) {
    return step instanceof Step.Endorsement && step.owner() instanceof Owner.Outside;
  }

  private void noteChoices(CaseState state, ReviewStatus review) {
    tallied.answers.clear();
    List<Field> coded =
        review.type().questions().filter(field -> field.kind() == FieldKind.CHOICE).toList();
    for (KnownEntry act : state.file().journal().active().toList()) {
      for (Field question : coded) {
        Value answer = act.event().answers().get(question.id());
        if (answer != null && answer.open() instanceof Value.Choice choice) {
          tallied.answers.put(
              question.id(),
              new TalliedReview.CodedAnswer(
                  choice.option(), question.displayText(choice), acts.get(act.sequence())));
        }
      }
    }
    chosen.clear();
    tallied.answers.values().forEach(answer -> chosen.add(answer.id()));
    review.steps().forEach(status -> status.outcome().ifPresent(chosen::add));
  }

  TalliedExceptions exceptions() {
    return exceptions;
  }

  boolean chose(String option) {
    return chosen.contains(option);
  }

  /** Simulated meetings wait for a quorum, so none is inquorate. */
  private Map<Measure, List<LocalDate>> concerns(CaseState state) {
    List<ReviewStatus> chain = chain(state, state.assessment().reviews().get(0)).toList();
    boolean challenged =
        !Challenges.in(state.file(), state.assessment()).open().isEmpty()
            || chain.stream()
                .flatMap(review -> review.steps().stream())
                .anyMatch(status -> status.state() == StepStatus.State.RETURNED);
    boolean closed = state.assessment().closure().isPresent();
    Stream<StepDeadline> missed =
        (closed ? Stream.of(asLed(state)) : chain.stream())
            .flatMap(
                review ->
                    Stream.concat(
                        late.clearedFrom(review),
                        LateDeadlines.onSteps(review)
                            .filter(due -> due.wasLate() || (closed && isOverdue(due)))));
    return Map.of(
        Measure.DEADLINE_MISSED,
        Stream.concat(
                passed(missed).stream(),
                chain.stream().flatMap(exceptions::missedReturns).map(this::countsFrom))
            .toList(),
        Measure.DEADLINE_OVERDUE,
        passed(chain.stream().flatMap(LateDeadlines::onSteps).filter(CaseDiary::isOverdue)),
        Measure.DISSENT,
        days(state, act -> act.event() instanceof DecisionEvent.DisagreementRaised),
        Measure.EXTENDED,
        days(state, act -> act.event() instanceof ProgressEvent.DeadlineExtended),
        Measure.OVERRIDDEN,
        days(
            state,
            act ->
                !(act.event() instanceof ReviewEvent.CaseVoided)
                    && act.entry().verdict().marks().stream()
                        .anyMatch(flag -> flag.kind() == EntryFlag.Kind.OVERRIDDEN)),
        Measure.UNANSWERED,
        challenged ? List.of(tallied.received) : List.of());
  }

  private List<LocalDate> days(CaseState state, Predicate<KnownEntry> wanted) {
    return state
        .file()
        .journal()
        .active()
        .filter(wanted)
        .map(act -> acts.get(act.sequence()))
        .toList();
  }

  private List<LocalDate> passed(Stream<StepDeadline> deadlines) {
    return deadlines
        .filter(due -> !due.target())
        .flatMap(due -> due.dueBefore().stream())
        .map(this::countsFrom)
        .toList();
  }

  /** A deadline that had passed before the referral counts from the referral. */
  private LocalDate countsFrom(Instant end) {
    return Collections.max(List.of(LondonTime.dayOf(end), tallied.received));
  }

  private static Optional<DecisionOption> option(ReviewOutcome outcome) {
    return ((Step.Decision) outcome.decision().step()).option(outcome.option());
  }

  private static List<StepStatus> underFirstLimit(ReviewStatus review) {
    Optional<String> clock =
        review.type().steps().stream().flatMap(step -> step.labels().clock().stream()).findFirst();
    List<Step> decisions = List.copyOf(ReviewOutcome.mainDecisions(review.type()));
    return review.steps().stream()
        .filter(
            status ->
                clock.isPresent()
                    ? status.step().labels().clock().equals(clock)
                    : decisions.contains(status.step())
                        && status.due().stream()
                            .anyMatch(due -> !due.target() && due.day().isPresent()))
        .toList();
  }

  /** A review is signed off once it has had every sign-off that it needs, and none was refused. */
  private LocalDate signedOff(ReviewStatus review) {
    List<StepStatus> needed =
        review.steps().stream()
            .filter(status -> status.state() != StepStatus.State.NOT_ASKED)
            .filter(status -> signOffs(status).findAny().isPresent())
            .toList();
    boolean given =
        needed.stream()
            .allMatch(
                status ->
                    signOffs(status)
                        .anyMatch(ask -> ask.applies(status.outcome().orElse(""), Facts.none())));
    return given ? finished(needed) : TalliedReview.NEVER;
  }

  private static Stream<PathwayQuestion> signOffs(StepStatus status) {
    return status.step().questions().stream().filter(ask -> ask.document().signsOff().isPresent());
  }

  private static boolean isOverdue(StepDeadline due) {
    return due.state() == StepDeadline.State.OVERDUE;
  }

  /** Returns a review and those that its decision led to, which are all one referral. */
  private static Stream<ReviewStatus> chain(CaseState state, ReviewStatus review) {
    return Stream.concat(
        Stream.of(review),
        state
            .file()
            .journal()
            .active(ReviewEvent.ReviewContinued.class)
            .filter(link -> link.from().equals(review.review()))
            .flatMap(link -> state.assessment().review(link.review()).stream())
            .filter(next -> !next.isSetAside())
            .flatMap(next -> chain(state, next)));
  }

  private LocalDate closed(ReviewStatus review, LocalDate today) {
    if (review.closed().isPresent()) {
      return Collections.min(List.of(tallied.closed, today));
    }
    return review.steps().stream().allMatch(status -> status.state() == StepStatus.State.NOT_ASKED)
        ? tallied.received
        : finished(review.steps());
  }

  /** Returns the day of the last of these steps, once none is left to do. */
  private LocalDate finished(List<StepStatus> steps) {
    return steps.stream()
        .filter(status -> status.state() != StepStatus.State.NOT_ASKED)
        .map(status -> status.isDone() ? dayOf(status) : TalliedReview.NEVER)
        .max(Comparator.naturalOrder())
        .orElse(TalliedReview.NEVER);
  }

  /** A step that no one act completes, such as agreement by silence, gives its own day. */
  private LocalDate dayOf(StepStatus status) {
    return status
        .sequence()
        .map(acts::get)
        .or(() -> status.met().map(EventTime::day))
        .orElse(tallied.received);
  }

  /** A deadline at the next meeting moves with that meeting, even once the case is over. */
  void followCalendar(CaseState state) {
    ReviewStatus review = asLed(state);
    tallied.limitedBy(FirstLimit.of(review, state.assessment(), state.file().journal()));
    tallied.clocks = () -> ClockSpan.of(review);
    late.watch(state);
    tallied.concerns = concerns(state);
  }

  /** A case that is passed on keeps the due dates that it had then. */
  private static ReviewStatus asLed(CaseState state) {
    Assessment now = state.assessment();
    return now.closure()
        .filter(closure -> !closure.isMistake())
        .map(new CaseAssessor(state.file(), now.knownAt(), now.about())::reviewsBefore)
        .orElse(now.reviews())
        .get(0);
  }
}
