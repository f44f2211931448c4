package org.candour.engine.summary;

import static org.candour.engine.reports.ReportSignOff.publishing;

import java.time.LocalDate;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.domain.journal.DisclosureEvent;
import org.candour.domain.journal.PublicationEvent;
import org.candour.domain.journal.TargetEvent;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.PublicationRules;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;
import org.candour.domain.time.DueDates;
import org.candour.domain.time.EventTime;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.CaseClosure;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.assessment.RequestedChanges;
import org.candour.engine.assessment.ReviewEnding;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.cases.CaseAssessor;
import org.candour.engine.meetings.DutyWork;
import org.candour.engine.participants.AccessRecord;
import org.candour.engine.progress.ClockSpan;
import org.candour.engine.progress.FirstLimit;
import org.candour.engine.progress.ReviewName;
import org.candour.engine.progress.ReviewOutcome;
import org.candour.engine.progress.ReviewProgress;
import org.candour.engine.progress.ReviewStage;
import org.candour.engine.publication.ReleasableFiles;
import org.candour.engine.reports.ReportSignOff;
import org.candour.engine.scrutiny.ReviewFigures;
import org.candour.engine.scrutiny.ReviewFiguresCalculator;
import org.candour.engine.tasks.CaseTasks;
import org.candour.engine.tasks.Task;
import org.candour.engine.validation.KnownEntry;

/** Summarises the reviews of a case, or the one review of a matter. */
public final class CaseSummariser {
  private final CaseFile caseFile;
  private final Assessment assessment;
  private final List<KnownEntry> entries;
  private final PlanSummariser plan;
  private final ReviewHandovers handovers;

  public CaseSummariser(CaseFile caseFile, Assessment assessment) {
    this.caseFile = caseFile;
    this.assessment = assessment;
    // Setting a target is no progress, so it must not make a stalled review look active.
    this.entries =
        caseFile
            .journal()
            .asOf(assessment.knownAt())
            .active()
            .filter(known -> !(known.event() instanceof TargetEvent))
            .toList();
    this.plan = new PlanSummariser(entries);
    this.handovers = new ReviewHandovers(assessment, caseFile.journal().asOf(assessment.knownAt()));
  }

  /** A case that was opened by mistake has no reviews, and one that was set aside is left out. */
  public CaseSummary summarise(String caseId) {
    return summarise(caseId, new CaseTasks(caseFile, assessment).all());
  }

  /** The same, for a caller that has already derived the case's tasks. */
  public CaseSummary summarise(String caseId, List<Task> tasks) {
    List<ReviewStatus> reviews =
        assessment.mistake().isPresent() ? List.of() : assessment.standingReviews();
    Map<String, ActionSummary> actions = plan.actions();
    return new CaseSummary(
        reviews.stream().map(review -> summary(caseId, asLed(review), actions)).toList(),
        AccessRecord.of(caseFile.journal()).declared().entrySet().stream()
            .collect(Collectors.toMap(made -> made.getKey().value(), Map.Entry::getValue)),
        reviews.stream().anyMatch(ReviewStatus::hasBlindStepOutstanding),
        caseFile.journal().stream().anyMatch(entry -> entry.event() instanceof DisclosureEvent),
        assessment.all().stream()
            .flatMap(review -> review.due().stream())
            .filter(due -> due.met().isEmpty())
            .flatMap(due -> due.dueBefore().stream())
            .filter(due -> !DueDates.hasPassed(due, assessment.about()))
            .min(Comparator.naturalOrder()),
        new OwedTaskReader(caseFile, assessment, entries)
            .read(new CaseTasks(caseFile, assessment).withoutTargets(tasks)),
        DutyWork.of(assessment, entries.stream().map(KnownEntry::entry).toList())
            .filter(DutyWork::underWay));
  }

  /** A case that was passed on owes nothing now, but was on time or late until then. */
  private ReviewStatus asLed(ReviewStatus review) {
    CaseAssessor assessor = new CaseAssessor(caseFile, assessment.knownAt(), assessment.about());
    return assessment.closure().stream()
        .flatMap(closure -> assessor.reviewsBefore(closure).stream())
        .filter(led -> led.review().equals(review.review()))
        .findFirst()
        .orElse(review);
  }

  private ReviewSummary summary(
      String caseId, ReviewStatus review, Map<String, ActionSummary> actions) {
    ReviewType type = review.type();
    ReviewProgress progress = ReviewProgress.of(review, assessment.about());
    Optional<LocalDate> ended = review.ended().map(ending -> ending.when().day());
    if (ended.isEmpty() && review.isFinished()) {
      // No step applies, so there was never any work.
      ended = Optional.of(review.opened().day());
    }
    ended =
        ended.map(
            day ->
                handovers.followsOn(review)
                    ? Collections.max(List.of(day, handovers.began(review)))
                    : day);
    boolean hasReport = review.withoutReport().isEmpty();
    Optional<LocalDate> passedOn =
        assessment
            .closure()
            .flatMap(CaseClosure::passedOn)
            .map(day -> Collections.max(List.of(day, review.opened().day())));
    ended =
        Stream.concat(ended.filter(day -> hasReport).stream(), passedOn.stream())
            .min(Comparator.naturalOrder());
    ReviewSummary summary =
        new ReviewSummary(
            caseId,
            assessment.reference().orElse(""),
            review.review(),
            type.isMatter() ? ReviewSummary.Kind.MATTER : ReviewSummary.Kind.REVIEW,
            type.id(),
            type.name(),
            review.settledEarlier(was -> Optional.of(was.type().concept())).orElse(type.concept()),
            handovers.began(review),
            asDecided(review),
            FirstLimit.of(review, assessment, caseFile.journal())
                .map(limit -> passedOn.map(limit::asAt).orElse(limit)),
            asFirstSent(review)
                .flatMap(CaseSummariser::signedOff)
                .or(
                    () ->
                        review
                            .settledEarlier(CaseSummariser::signedOff)
                            .filter(
                                day -> signedOff(review).isEmpty() && !review.retired().isEmpty()))
                .or(() -> signedOff(review))
                .filter(day -> hasReport),
            published(review),
            ended,
            ended.isPresent() ? Optional.empty() : Optional.of(position(review, progress)),
            plan.recommendations(assessment.plan(), review.review()),
            assessment.plan().actions().stream()
                .filter(action -> action.review().equals(review.review()))
                .flatMap(action -> Stream.ofNullable(actions.get(action.action())))
                .toList(),
            Optional.empty(),
            route(review, passedOn),
            review.delays().stream()
                .map(delay -> passedOn.map(delay::endedBy).orElse(delay))
                .toList(),
            ReviewExceptions.NOT_MEASURED);
    ReviewExceptions exceptions = new ExceptionFinder(caseFile, assessment).of(review, summary);
    ReviewFigures conduct =
        new ReviewFiguresCalculator(caseFile, assessment.knownAt())
            .of(
                assessment.review(review.review()).orElseThrow(),
                assessment,
                exceptions.lateReturns());
    return summary.withExceptions(exceptions).withConduct(conduct);
  }

  private ReviewSummary.Route route(ReviewStatus review, Optional<LocalDate> passedOn) {
    return new ReviewSummary.Route(
        review.steps().stream().anyMatch(StepStatus::doneOutside),
        needsReport(review),
        handovers.followsOn(review),
        handovers.followsDecisionToReview(review),
        handovers.handedOver(review),
        review.statusesOf(publishing(review.type()).toList()).stream()
            .flatMap(step -> step.publicationWithdrawn().stream())
            .map(EventTime::day)
            .max(Comparator.naturalOrder())
            .filter(day -> published(review).isPresent()),
        passedOn,
        clocks(review),
        Optional.of(review.opened().day()).filter(handovers.began(review)::isAfter));
  }

  /**
   * Returns the review as it was when an outside body first asked for changes to its report. That
   * request moves no figure, so the review stays concluded when it was.
   */
  private Optional<ReviewStatus> asFirstSent(ReviewStatus review) {
    return RequestedChanges.in(review, entries)
        .findFirst()
        .flatMap(
            changes ->
                new CaseAssessor(caseFile, assessment.knownAt(), assessment.about())
                    .before(review.review(), changes.entry()));
  }

  /** A clock that had stopped is not started again by a request for changes. */
  private List<ClockSpan> clocks(ReviewStatus review) {
    List<ClockSpan> stopped =
        asFirstSent(review).stream()
            .flatMap(sent -> ClockSpan.of(sent).stream())
            .filter(clock -> clock.stopped().isPresent())
            .toList();
    return Stream.concat(
            stopped.stream(),
            ClockSpan.of(review).stream()
                .filter(clock -> stopped.stream().noneMatch(was -> was.due().equals(clock.due()))))
        .toList();
  }

  /** An outside body that upholds the decision and ends the review has accepted it as complete. */
  private static boolean needsReport(ReviewStatus review) {
    return review
            .closed()
            .flatMap(ReviewEnding::by)
            .filter(
                step -> step instanceof Step.Endorsement && step.owner() instanceof Owner.Outside)
            .isEmpty()
        && (publishing(review.type()).findAny().isPresent()
            || review.type().steps().stream().anyMatch(Step::signsOffDocument));
  }

  /**
   * A decision counts as what it meant when it was made. If it is sent back and made differently,
   * it keeps its day, and the new outcome applies only from then on.
   */
  private static Optional<ReviewSummary.Decision> asDecided(ReviewStatus review) {
    List<ReviewOutcome> made = outcomes(review).filter(each -> stands(each, review)).toList();
    if (made.isEmpty()) {
      return Optional.empty();
    }
    ReviewOutcome last = made.get(0);
    ReviewSummary.Decision decision = decision(last);
    for (ReviewOutcome next : made) {
      boolean sameStep = next.decision().step().id().equals(last.decision().step().id());
      if (next.decided().start().isAfter(last.decided().start())
          && !(sameStep && next.option().equals(last.option()))) {
        decision = sameStep ? decision.changedTo(decision(next)) : decision(next);
        last = next;
      }
    }
    return Optional.of(decision.naming(ReviewName.called(review)));
  }

  /** Returns the outcome in each of a review's states, oldest first. */
  private static Stream<ReviewOutcome> outcomes(ReviewStatus review) {
    return Stream.concat(
        review.former().stream().flatMap(former -> outcomes(former.review())),
        ReviewOutcome.of(review).stream());
  }

  private static boolean stands(ReviewOutcome made, ReviewStatus review) {
    return Stream.concat(review.steps().stream(), review.retired().stream())
        .anyMatch(
            step ->
                step.state() == StepStatus.State.MET
                    && step.sequence().equals(made.decision().sequence())
                    && step.outcome().equals(made.decision().outcome()));
  }

  private static ReviewSummary.Decision decision(ReviewOutcome outcome) {
    return new ReviewSummary.Decision(
        outcome.option(),
        outcome.label(),
        ((Step.Decision) outcome.decision().step())
            .option(outcome.option())
            .map(option -> Set.copyOf(option.concepts()))
            .orElse(Set.of()),
        Optional.of(outcome.decided().day()),
        outcome.decision().doneOutside(),
        Optional.empty(),
        Optional.empty());
  }

  private ReviewSummary.Position position(ReviewStatus review, ReviewProgress progress) {
    return new ReviewSummary.Position(
        progress.phase().orElseGet(() -> ReviewName.of(review)),
        progress.currentStage().map(ReviewStage::name).orElse(""),
        lastChanged(review));
  }

  private LocalDate lastChanged(ReviewStatus review) {
    return entries.stream()
        .map(entry -> entry.happened().day())
        .max(Comparator.naturalOrder())
        .orElse(review.opened().day());
  }

  private static Optional<LocalDate> signedOff(ReviewStatus review) {
    return ReportSignOff.day(review.type(), review.steps());
  }

  private ReleasableFiles files(ReviewStatus review, String step) {
    PublicationRules rules = review.type().step(step).flatMap(PublicationRules::of).orElseThrow();
    return new ReleasableFiles(review, step, rules, caseFile.journal().known());
  }

  private boolean keptReportBack(ReviewStatus review, PublicationEvent.ReleasePublished release) {
    return entries.stream()
        .anyMatch(
            entry ->
                entry.sequence() == release.draft()
                    && entry.event() instanceof PublicationEvent.ReleasePrepared draft
                    && files(review, release.step()).withholds(draft));
  }

  /**
   * Returns when its report was first published. Something published in its place does not count.
   */
  private Optional<LocalDate> published(ReviewStatus review) {
    return publishedUnderOwnVersion(review)
        .or(() -> review.settledEarlier(this::publishedUnderOwnVersion));
  }

  private Optional<LocalDate> publishedUnderOwnVersion(ReviewStatus review) {
    Set<String> steps = publishing(review.type()).map(Step::id).collect(Collectors.toSet());
    return entries.stream()
        .filter(
            entry ->
                entry.event() instanceof PublicationEvent.ReleasePublished release
                    && release.review().equals(review.review())
                    && steps.contains(release.step())
                    && !keptReportBack(review, release))
        .map(entry -> entry.happened().day())
        .min(Comparator.naturalOrder())
        .or(
            () ->
                steps.stream()
                    .flatMap(step -> review.step(step).stream())
                    .filter(step -> step.doneOutside() && !step.undated())
                    .filter(step -> !files(review, step.step().id()).isWithheld(step.outcome()))
                    .flatMap(step -> step.met().stream())
                    .map(EventTime::day)
                    .min(Comparator.naturalOrder()));
  }
}
