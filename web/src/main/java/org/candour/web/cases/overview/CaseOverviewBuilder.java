package org.candour.web.cases.overview;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.cases.CaseView;
import org.candour.application.reviews.contacts.ContactsView;
import org.candour.application.work.home.CaseTaskList;
import org.candour.application.work.overview.CaseOverviewService;
import org.candour.engine.assessment.Delay;
import org.candour.engine.assessment.ReviewEnding;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepDeadline;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.challenges.VisibleChallenge;
import org.candour.engine.progress.NationalDeadline;
import org.candour.engine.progress.ReviewName;
import org.candour.engine.progress.ReviewOutcome;
import org.candour.engine.progress.ReviewProgress;
import org.candour.engine.progress.ReviewStage;
import org.candour.engine.progress.StatutoryClock;
import org.candour.engine.tasks.LocalDeadline;
import org.candour.engine.tasks.Task;
import org.candour.engine.tasks.VisibleTask;
import org.candour.web.cases.CaseHeader;
import org.candour.web.cases.CaseNotices;
import org.candour.web.cases.CasePageFactory;
import org.candour.web.cases.ClockView;
import org.candour.web.cases.DelayCard;
import org.candour.web.cases.MeetingLine;
import org.candour.web.cases.ReferralSummary;
import org.candour.web.cases.family.FamilyCard;
import org.candour.web.cases.links.LinkedCaseLine;
import org.candour.web.cases.log.WhereWeAre;
import org.candour.web.cases.returns.ReturnRow;
import org.candour.web.cases.returns.ReturnsPageBuilder;
import org.candour.web.common.Urls;
import org.candour.web.reviews.commission.RequestLine;
import org.candour.web.work.waiting.WaitingRow;
import org.candour.web.work.waiting.WaitingUrls;
import org.jspecify.annotations.Nullable;

/** Builds the case overview. */
public record CaseOverviewBuilder(
    CaseTaskList own, CaseHeader head, CaseOverviewService.Background background) {

  public CaseOverviewBuilder(CaseView view) {
    this(CaseTaskList.of(view), CaseHeader.of(view, ""), CaseOverviewService.Background.NONE);
  }

  /**
   * Builds the page.
   *
   * @param chosen the id of the review to show; if it names none, the most urgent is shown
   */
  public CasePage page(
      boolean intact,
      @Nullable String chosen,
      ReturnsPageBuilder returns,
      Optional<ContactsView> contacts) {
    ReviewStatus review = reviewToShow(chosen);
    ReviewProgress progress = ReviewProgress.of(review, now());
    List<StepStatus> requests = currentReturns(review, progress).toList();

    return new CasePage(
        head,
        intact,
        view().assessment().reviews().stream().map(each -> summary(each, review)).toList(),
        OutcomeView.of(review, view(), head.base()).stream().toList(),
        tasks(review, requests),
        progress
            .clock()
            .map(clock -> ClockView.of(clock, LocalDeadline.of(review, clock), now()))
            .stream()
            .toList(),
        DelayCard.of(review, view()),
        view().nationalDeadline(review).map(NationalDeadline::message).orElse(""),
        ReferralSummary.of(review, view(), head.base()),
        requests.stream()
            .map(
                step ->
                    returns
                        .section(review, step)
                        .only(row -> !row.isClosed() && !isChased(review, step, row)))
            .toList(),
        ProceedingsCard.of(view()),
        FamilyCard.of(view()),
        SubjectCards.of(view(), head.base(), contacts).stream().toList(),
        MeetingLine.next(view(), now()),
        new CasePage.ReviewWork(
            hasMovedOn(progress),
            DraftCard.of(review, view()).stream().toList(),
            ReviewerCard.of(review, view(), head.base(), background).stream().toList(),
            background.commissions().stream()
                .filter(
                    commission -> commission.ownReview() && commission.id().equals(review.review()))
                .flatMap(commission -> RequestLine.all(view(), commission).stream())
                .toList(),
            contacts.flatMap(FamilyContactCard::of).stream().toList(),
            contacts.map(ContactsView::owedByReader).orElse(List.of())),
        WhereWeAre.of(view()),
        new CaseNotices(view(), head.base()).links(),
        LinkedCaseLine.all(background.linked(), view().caller()),
        new CasePageFactory(view()).latestEvents(1));
  }

  /** The business unit finds a return that is owed under "Waiting for others", and only there. */
  private boolean isChased(ReviewStatus review, StepStatus step, ReturnRow row) {
    return view().caller().canManageCases()
        && row.status().isOwed()
        && view().tasks().stream()
            .filter(shown -> !shown.own())
            .map(VisibleTask::task)
            .anyMatch(
                task ->
                    task.isCurrent(now())
                        && task.review().equals(review.review())
                        && task.step().equals(step.step().id())
                        && task.owner().agency().equals(Optional.of(row.agency())));
  }

  /** Whether the decision's stage is complete and a later one has something recorded. */
  private static boolean hasMovedOn(ReviewProgress progress) {
    return progress
        .outcome()
        .map(ReviewOutcome::decision)
        .filter(decision -> hasWorkAfter(decision, progress))
        .stream()
        .flatMap(
            decision ->
                progress.stages().stream().filter(stage -> stage.contains(decision.step().id())))
        .anyMatch(stage -> stage.state() == ReviewStage.State.COMPLETED);
  }

  /** Prefers a review that the reader sees in full, then one that is overdue, then a live one. */
  private ReviewStatus reviewToShow(@Nullable String chosen) {
    return view().assessment().reviews().stream()
        .min(
            Comparator.comparing((ReviewStatus review) -> !review.review().equals(chosen))
                .thenComparing(ReviewStatus::isSetAside)
                .thenComparing(review -> !view().reads(review.review()))
                .thenComparing(
                    review ->
                        review.due().stream()
                            .noneMatch(d -> d.state() == StepDeadline.State.OVERDUE))
                .thenComparing(ReviewStatus::isFinished))
        .orElseThrow();
  }

  /**
   * Returns the steps whose returns matter now: all of them until the decision, and afterwards
   * those that are open in a stage, until the review leaves them behind.
   */
  private Stream<StepStatus> currentReturns(ReviewStatus review, ReviewProgress progress) {
    return review.steps().stream()
        .filter(step -> view().reads(review.review()))
        .filter(step -> review.type().asksForReturn(step.step()))
        .filter(step -> step.doneOutside() || !step.agencies().isEmpty())
        .filter(
            step ->
                progress.outcome().isEmpty()
                    ? step.state() == StepStatus.State.OPEN || step.state() == StepStatus.State.MET
                    : step.state() == StepStatus.State.OPEN
                        && progress.isInStage(step)
                        && (step.owedAfterDecision() || !hasWorkAfter(step, progress)));
  }

  /** Whether something is recorded in a later stage than the step's. */
  private static boolean hasWorkAfter(StepStatus step, ReviewProgress progress) {
    return progress.stages().stream()
        .dropWhile(stage -> !stage.contains(step.step().id()))
        .skip(1)
        .flatMap(stage -> stage.steps().stream())
        .anyMatch(later -> later.state() == StepStatus.State.MET);
  }

  /** The reader may be told of a challenge without seeing the task to answer it. */
  private boolean isChallenged(ReviewStatus review) {
    return view().challenges().stream()
        .map(VisibleChallenge::challenge)
        .anyMatch(challenge -> challenge.isOpen() && challenge.concerns(review.review()));
  }

  /**
   * Lists the reader's tasks in the case, and other people's in the review. Outside the business
   * unit, returns that have a table of their own are not listed again.
   */
  private CasePage.Tasks tasks(ReviewStatus review, List<StepStatus> requests) {
    List<VisibleTask> all =
        view().tasks().stream()
            .filter(shown -> shown.task().concerns(review.review()))
            .sorted(Comparator.comparing(VisibleTask::task, Task.mostUrgent(now())))
            .toList();
    List<OverviewTask> rows = OverviewTask.all(own);
    List<Task> waiting =
        all.stream()
            .filter(shown -> !shown.own())
            .map(VisibleTask::task)
            .filter(task -> task.isCurrent(now()))
            .filter(
                task -> requests.stream().noneMatch(step -> step.step().id().equals(task.step())))
            .sorted(Comparator.comparing(task -> task.dueBefore().orElse(Instant.MAX)))
            .toList();
    return new CasePage.Tasks(
        rows.isEmpty() ? awaited(all).stream().toList() : List.of(),
        rows.stream().limit(1).toList(),
        all.isEmpty()
            && view().reads(review.review())
            && review.isFinished()
            && !isChallenged(review),
        rows.stream().skip(1).toList(),
        (int) all.stream().filter(shown -> shown.own() && shown.task().rank().queued()).count(),
        view().caller().canManageCases()
            ? WaitingRow.of(background.waiting(), view().caller(), now(), view().reference())
            : new WaitingRows(view()).of(waiting),
        view().caller().canManageCases() ? WaitingUrls.list(view().caller()) : "");
  }

  /** Returns the review's next task, if it is another person's. */
  private Optional<CasePage.Awaited> awaited(List<VisibleTask> all) {
    return VisibleTask.next(all, now())
        .filter(next -> !next.own() && next.task().isCurrent(now()))
        .map(VisibleTask::task)
        .map(
            task ->
                new CasePage.Awaited(
                    task.waitingFor(
                        all.stream().filter(other -> other.task().isSameWorkAs(task)).count()),
                    task.label(),
                    OverviewTask.due(task, view())));
  }

  private CasePage.Review summary(ReviewStatus review, ReviewStatus shown) {
    String status = "";
    if (view().assessment().reviews().size() > 1 && view().reads(review.review())) {
      ReviewProgress progress = ReviewProgress.of(review, now());
      status =
          Stream.of(
                  review
                      .closed()
                      .filter(closed -> review.isSetAside())
                      .map(ReviewEnding::outcome)
                      .or(() -> progress.currentStage().map(stage -> "Stage: " + stage.name()))
                      .or(() -> review.ended().map(ended -> "Finished")),
                  progress.outcome().map(ReviewOutcome::label),
                  review.delay().map(Delay::statusText),
                  progress.clock().map(StatutoryClock::headline))
              .flatMap(Optional::stream)
              .collect(Collectors.joining(". "));
    }
    return new CasePage.Review(
        review.review(),
        ReviewName.of(review),
        status,
        head.base() + "?review=" + Urls.encode(review.review()),
        review.review().equals(shown.review()));
  }

  private CaseView view() {
    return own.view();
  }

  private Instant now() {
    return view().assessment().about();
  }
}
