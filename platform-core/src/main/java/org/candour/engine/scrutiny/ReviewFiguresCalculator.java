package org.candour.engine.scrutiny;

import java.time.Instant;
import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.candour.domain.criteria.Facts;
import org.candour.domain.framework.Constitution;
import org.candour.domain.framework.Framework;
import org.candour.domain.journal.DecisionEvent.DecisionMade;
import org.candour.domain.journal.DecisionEvent.DisagreementRaised;
import org.candour.domain.journal.EntryFlag;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.ProgressEvent.DeadlineExtended;
import org.candour.domain.journal.PublicationEvent;
import org.candour.domain.journal.ReviewStepKey;
import org.candour.domain.journal.Sitting;
import org.candour.domain.pathway.DecisionOption;
import org.candour.domain.pathway.OutsideApproval;
import org.candour.domain.pathway.Step;
import org.candour.domain.quorum.vote.Ballot;
import org.candour.domain.rule.Rule;
import org.candour.domain.time.EventTime;
import org.candour.domain.time.LondonTime;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.assessment.ReviewEnding;
import org.candour.engine.assessment.ReviewJournalIndex;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.SetAsideReviews;
import org.candour.engine.assessment.StepDeadline;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.cases.CaseAssessor;
import org.candour.engine.challenges.Challenge;
import org.candour.engine.challenges.Challenges;
import org.candour.engine.scrutiny.ReviewFigures.Concern;
import org.candour.engine.scrutiny.ReviewFigures.Stage;
import org.candour.engine.validation.Journal;
import org.candour.engine.validation.KnownEntry;

/** Calculates the figures of each review in a case from its status and journal. */
public record ReviewFiguresCalculator(CaseFile caseFile, Instant now) {

  /**
   * Returns the figures by which each review is sampled; none for a case opened by mistake. They
   * omit any {@link LateReturn} that no step shows, so count missed deadlines from a case's
   * summary.
   */
  public List<ReviewFigures> all() {
    Assessment assessment = new CaseAssessor(caseFile, now, now).assess();
    if (assessment.mistake().isPresent()) {
      return List.of();
    }
    return assessment.reviews().stream()
        .map(review -> of(review, assessment, List.of()))
        .map(figures -> figures.asAt(LondonTime.dayOf(now)))
        .toList();
  }

  private static List<KnownEntry> entriesOf(ReviewStatus review, Journal journal) {
    return journal.known().stream()
        .filter(k -> !k.withdrawn())
        .filter(k -> reviewOf(k.event()).filter(review.review()::equals).isPresent())
        .toList();
  }

  /** Returns an event's review. A release carries the reason for publishing against a rule. */
  public static Optional<String> reviewOf(JournalEvent event) {
    return event instanceof PublicationEvent.ReleasePublished release
        ? Optional.of(release.review())
        : ReviewJournalIndex.reviewOf(event);
  }

  /**
   * Returns the figures to store, which include the deadlines that are not yet overdue.
   *
   * @param returns the returns that are among the review's exceptions
   */
  public ReviewFigures of(ReviewStatus review, Assessment assessment, List<LateReturn> returns) {
    List<KnownEntry> entries = entriesOf(review, caseFile.journal().asOf(now));
    List<Challenge> challenges = Challenges.in(caseFile, assessment).open();
    Facts facts = assessment.facts();
    return new ReviewFigures(
        assessment.reference().orElse(""),
        review.review(),
        review
            .settledEarlier(was -> Optional.of(was.type().concept()))
            .orElse(review.type().concept()),
        review.opened().day(),
        daysToStages(review),
        decidedConcepts(review),
        count(deadlinesOf(review), d -> !d.target() && d.state() == StepDeadline.State.MET),
        Map.of(
            Concern.LATE,
            missed(review, assessment, returns),
            Concern.OVERDUE,
            passedOn(
                review,
                deadlinesOf(review).stream()
                    .filter(due -> due.state() == StepDeadline.State.OPEN || isOverdue(due))),
            Concern.INQUORATE,
            days(entries, k -> isInquorate(k.entry(), review, facts)),
            Concern.DISSENT,
            days(entries, k -> showsDissent(k)),
            Concern.OVERRIDDEN,
            days(entries, k -> isFlagged(k.entry(), EntryFlag.Kind.OVERRIDDEN)),
            Concern.EXTENDED,
            days(entries, k -> k.isActive() && k.event() instanceof DeadlineExtended),
            Concern.UNANSWERED,
            Collections.nCopies(countUnanswered(review, challenges), review.opened().day())));
  }

  /** Work that was overdue when the case was passed to another area will never be done here. */
  private List<LocalDate> missed(
      ReviewStatus review, Assessment assessment, List<LateReturn> returns) {
    CaseAssessor assessor = new CaseAssessor(caseFile, now, assessment.about());
    List<StepDeadline> abandoned =
        assessment.closure().stream()
            .flatMap(closure -> assessor.reviewsBefore(closure).stream())
            .filter(led -> led.review().equals(review.review()))
            .flatMap(led -> led.steps().stream())
            .filter(
                step ->
                    review
                        .step(step.step().id())
                        .filter(closed -> closed.state() == StepStatus.State.MET)
                        .isEmpty())
            .flatMap(step -> step.due().stream())
            .toList();
    Stream<StepDeadline> earlier =
        Stream.concat(
                review.lateWorkBeyondSteps().stream(), inherited(review, assessment, abandoned))
            .filter(late -> abandoned.stream().noneMatch(due -> due.covers(late)));
    List<StepDeadline> late =
        Stream.concat(
                Stream.concat(deadlinesOf(review).stream(), earlier).filter(StepDeadline::wasLate),
                abandoned.stream().filter(due -> due.wasLate() || isOverdue(due)))
            .toList();
    return Stream.concat(
            passedOn(review, late.stream()).stream(), lateReturns(review, returns, late))
        .toList();
  }

  /**
   * A step shows only the dates that agencies still owe, and then the policy's date. Any other date
   * that a return missed comes from its exception. Returns that missed one date count once.
   *
   * @param counted the deadlines that the figure already has
   */
  private static Stream<LocalDate> lateReturns(
      ReviewStatus review, List<LateReturn> returns, List<StepDeadline> counted) {
    Set<LocalDate> dates = new HashSet<>();
    counted.stream()
        .filter(due -> returns.stream().anyMatch(item -> item.step().equals(due.step())))
        .forEach(due -> due.day().ifPresent(dates::add));
    return returns.stream()
        .filter(item -> !isStillOverdue(item, review))
        .filter(item -> dates.add(item.due()))
        .map(item -> fromReferral(item.arose(), review));
  }

  /** A replaced review's return is also still overdue if it was carried over with its date. */
  private static boolean isStillOverdue(LateReturn late, ReviewStatus review) {
    return switch (late.state()) {
      case OVERDUE -> true;
      case SENT_OR_EXTENDED -> false;
      case DROPPED ->
          deadlinesOf(review).stream()
              .filter(due -> due.agency().isPresent() && isOverdue(due))
              .anyMatch(due -> due.day().equals(Optional.of(late.due())));
    };
  }

  private static boolean isOverdue(StepDeadline due) {
    return due.state() == StepDeadline.State.OVERDUE;
  }

  /**
   * A replaced review is in no figure, so the one that took its place answers for its lateness.
   * Unfinished work that was carried over with its date counts only there.
   */
  private Stream<StepDeadline> inherited(
      ReviewStatus review, Assessment assessment, List<StepDeadline> abandoned) {
    SetAsideReviews setAside = SetAsideReviews.in(caseFile.journal().asOf(now));
    return assessment.reviews().stream()
        .filter(other -> other.isSetAside() && !review.isSetAside())
        .filter(other -> setAside.carriedOnBy(other.review()).equals(review.review()))
        .flatMap(
            other ->
                Stream.concat(deadlinesOf(other).stream(), other.lateWorkBeyondSteps().stream()))
        .filter(StepDeadline::wasLate)
        .filter(
            late ->
                late.met().isPresent()
                    || Stream.of(deadlinesOf(review), review.lateWork(), abandoned)
                        .flatMap(List::stream)
                        .filter(due -> due.wasLate() || due.state() == StepDeadline.State.OVERDUE)
                        .noneMatch(due -> due.sharesDateWith(late)));
  }

  /** A notice that is owed again still counts as it was first given. */
  private static List<StepDeadline> deadlinesOf(ReviewStatus review) {
    return Stream.concat(review.steps().stream(), review.retired().stream())
        .flatMap(StepStatus::occurrences)
        .flatMap(step -> step.due().stream())
        .toList();
  }

  /** A decision that the scrutineer sent back is already among the challenges. */
  private static int countUnanswered(ReviewStatus review, List<Challenge> open) {
    Predicate<StepStatus> challenged =
        step ->
            open.stream()
                .anyMatch(
                    challenge ->
                        !challenge.isNote() && challenge.concerns(review.review(), step.step()));
    return count(open, challenge -> challenge.concerns(review.review()))
        + count(
            review.steps(),
            step -> step.state() == StepStatus.State.RETURNED && !challenged.test(step));
  }

  private static <T> int count(List<T> all, Predicate<T> condition) {
    return (int) all.stream().filter(condition).count();
  }

  private static Map<Stage, Long> daysToStages(ReviewStatus review) {
    Map<Stage, Long> days = new EnumMap<>(Stage.class);
    Stream.concat(review.steps().stream(), review.retired().stream())
        .filter(s -> s.state() == StepStatus.State.MET)
        .filter(s -> OutsideApproval.repliedAt(review.type(), s.step().id()).isEmpty())
        .forEach(
            s -> stage(s.step()).ifPresent(stage -> recordStage(days, stage, s.met(), review)));
    recordStage(days, Stage.ENDED, review.ended().map(ReviewEnding::when), review);
    return days;
  }

  private static Optional<Stage> stage(Step step) {
    if (step instanceof Step.Decision decision) {
      return Optional.of(decision.recommends() ? Stage.RECOMMENDED : Stage.DECIDED);
    }
    return step instanceof Step.Endorsement ? Optional.of(Stage.ENDORSED) : Optional.empty();
  }

  /** Uses the earliest time a stage was reached. A date before the referral counts as day 0. */
  private static void recordStage(
      Map<Stage, Long> days, Stage stage, Optional<EventTime> when, ReviewStatus review) {
    when.map(w -> Math.max(0, ChronoUnit.DAYS.between(review.opened().day(), w.day())))
        .ifPresent(n -> days.merge(stage, n, Math::min));
  }

  private static Set<String> decidedConcepts(ReviewStatus review) {
    Set<String> concepts = new HashSet<>();
    for (StepStatus current :
        Stream.concat(review.steps().stream(), review.retired().stream()).toList()) {
      StepStatus step =
          review
              .settledEarlier(
                  was ->
                      was.step(current.step().id())
                          .filter(
                              made ->
                                  made.sequence().equals(current.sequence())
                                      && made.outcome().equals(current.outcome())))
              .orElse(current);
      if (step.step() instanceof Step.Decision decision && step.state() == StepStatus.State.MET) {
        step.outcome()
            .flatMap(decision::option)
            .map(DecisionOption::concepts)
            .ifPresent(concepts::addAll);
      }
    }
    return concepts;
  }

  private static List<LocalDate> days(List<KnownEntry> entries, Predicate<KnownEntry> wanted) {
    return entries.stream().filter(wanted).map(entry -> entry.happened().day()).toList();
  }

  /** Returns the first day on which each binding deadline is known to have passed. */
  private static List<LocalDate> passedOn(ReviewStatus review, Stream<StepDeadline> deadlines) {
    return deadlines
        .filter(due -> !due.target())
        .flatMap(
            due ->
                (due.state() == StepDeadline.State.OPEN
                        ? due.day().map(last -> last.plusDays(1))
                        : due.dueBefore().map(LondonTime::dayOf))
                    .stream())
        .map(day -> fromReferral(day, review))
        .toList();
  }

  /** No period before the referral has the review, so an earlier deadline would never count. */
  private static LocalDate fromReferral(LocalDate day, ReviewStatus review) {
    return Collections.max(List.of(day, review.opened().day()));
  }

  /** Returns whether the entry is a decision that breached its body's quorum rule. */
  private boolean isInquorate(JournalEntry entry, ReviewStatus review, Facts facts) {
    Optional<String> rule =
        sitting(entry.event())
            .flatMap(s -> constitution(s.body(), entry.event(), review, facts))
            .flatMap(Constitution::quorumRule)
            .map(Rule::id)
            .map(id -> id.value());
    return rule.isPresent()
        && entry.verdict().marks().stream()
            .anyMatch(m -> m.kind() == EntryFlag.Kind.BREACH && m.rule().equals(rule));
  }

  private Optional<Constitution> constitution(
      String body, JournalEvent event, ReviewStatus review, Facts facts) {
    Optional<String> business =
        ReviewStepKey.from(event)
            .flatMap(reviewStepKey -> review.step(reviewStepKey.step()))
            .map(StepStatus::step)
            .filter(Step.Decision.class::isInstance)
            .flatMap(step -> ((Step.Decision) step).businessIn(facts));
    return caseFile
        .frameworks()
        .version(review.version())
        .map(Framework::bodies)
        .map(bodies -> bodies.get(body))
        .map(constitution -> constitution.on(business));
  }

  /** Whether an entry is a vote against a decision, or a member's disagreement. */
  public static boolean showsDissent(KnownEntry known) {
    return known.isActive()
        && (known.event() instanceof DisagreementRaised
            || sitting(known.event()).stream()
                .flatMap(s -> s.votes().stream())
                .anyMatch(v -> v.ballot() == Ballot.NO));
  }

  private static Optional<Sitting> sitting(JournalEvent event) {
    return Stream.of(event)
        .filter(DecisionMade.class::isInstance)
        .map(DecisionMade.class::cast)
        .flatMap(made -> made.sitting().stream())
        .findFirst();
  }

  private static boolean isFlagged(JournalEntry entry, EntryFlag.Kind kind) {
    return entry.verdict().marks().stream().anyMatch(m -> m.kind() == kind);
  }
}
