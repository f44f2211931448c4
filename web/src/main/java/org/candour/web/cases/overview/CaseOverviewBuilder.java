package org.candour.web.cases.overview;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.cases.CaseView;
import org.candour.domain.pathway.ReviewType;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepDeadline;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.progress.ReviewOutcome;
import org.candour.engine.progress.ReviewProgress;
import org.candour.engine.progress.StatutoryClock;
import org.candour.web.cases.CaseHeader;
import org.candour.web.cases.CaseNotices;
import org.candour.web.cases.CasePageFactory;
import org.candour.web.cases.ClockView;
import org.candour.web.cases.MeetingBooking;
import org.candour.web.cases.MeetingLine;
import org.candour.web.cases.OverviewTask;
import org.candour.web.cases.ReferralSummary;
import org.candour.web.cases.StageView;
import org.candour.web.cases.ToDo;
import org.candour.web.cases.ToDoListBuilder;
import org.candour.web.cases.family.FamilyCard;
import org.candour.web.cases.returns.ReturnsPage;
import org.candour.web.cases.returns.ReturnsPageBuilder;
import org.candour.web.common.Urls;
import org.jspecify.annotations.Nullable;

/** Builds the case overview. */
public record CaseOverviewBuilder(CaseView view, CaseHeader head) {
  private static final int MAX_TASKS = 4;
  private static final int MAX_TASKS_BELOW_RETURNS = 3;
  private static final int LATEST_ENTRIES = 6;

  public CaseOverviewBuilder(CaseView view) {
    this(view, CaseHeader.of(view, ""));
  }

  /**
   * Builds the page.
   *
   * @param chosen the id of the review to show; if it names none, the most urgent is shown
   */
  public CasePage page(boolean intact, @Nullable String chosen, ReturnsPageBuilder returns) {
    ReviewStatus review = reviewToShow(chosen);
    ReviewProgress progress = ReviewProgress.of(review, now());
    List<OverviewTask> tasks = new ArrayList<>(tasks(review, progress));
    List<OverviewTask> next = tasks.stream().filter(t -> !t.href().isEmpty()).limit(1).toList();
    tasks.removeAll(next);
    List<ReturnsPage.Section> tables =
        currentReturns(review, progress).map(step -> returns.section(review, step)).toList();
    if (!tables.isEmpty()) {
      tasks.removeIf(task -> task.priority() == OverviewTask.Priority.WAITING);
    }
    int shown = tables.isEmpty() ? MAX_TASKS : MAX_TASKS_BELOW_RETURNS;
    boolean finished =
        tasks.isEmpty()
            && view.reads(review.review())
            && review.steps().stream().allMatch(StepStatus::isDone);
    return new CasePage(
        head,
        intact,
        view.assessment().reviews().stream().map(each -> summary(each, review)).toList(),
        view.assessment().mistake().isPresent() || !view.reads(review.review())
            ? List.of()
            : StageView.of(review, progress, view),
        progress.outcome().map(o -> OutcomeView.of(o, review, view, head.base())).stream().toList(),
        new CasePage.Tasks(
            next,
            finished,
            tasks.stream().limit(shown).toList(),
            Math.max(0, tasks.size() - shown)),
        progress.clock().map(clock -> ClockView.of(clock, now())).stream().toList(),
        ReferralSummary.of(review, view, head.base()).stream().toList(),
        tables,
        FamilyCard.of(view),
        MeetingLine.next(view, now()),
        MeetingBooking.outstanding(view),
        new CaseNotices(view, head.base(), returns.respondents()).links(),
        new CasePageFactory(view).latestEvents(LATEST_ENTRIES));
  }

  /** Prefers a review that the reader sees in full, then one that is overdue, then a live one. */
  private ReviewStatus reviewToShow(@Nullable String chosen) {
    return view.assessment().reviews().stream()
        .min(
            Comparator.comparing((ReviewStatus review) -> !review.review().equals(chosen))
                .thenComparing(review -> !view.reads(review.review()))
                .thenComparing(
                    review ->
                        review.due().stream()
                            .noneMatch(d -> d.state() == StepDeadline.State.OVERDUE))
                .thenComparing(review -> review.steps().stream().allMatch(StepStatus::isDone)))
        .orElseThrow();
  }

  /**
   * Returns the steps whose returns matter now: all of them until the decision, and afterwards
   * those that are open and hold up a stage.
   */
  private Stream<StepStatus> currentReturns(ReviewStatus review, ReviewProgress progress) {
    return review.steps().stream()
        .filter(step -> view.reads(review.review()))
        .filter(step -> review.type().asksForReturn(step.step()) && !step.agencies().isEmpty())
        .filter(
            step ->
                progress.outcome().isEmpty()
                    ? step.state() == StepStatus.State.OPEN || step.state() == StepStatus.State.MET
                    : step.state() == StepStatus.State.OPEN && progress.isInStage(step));
  }

  private List<OverviewTask> tasks(ReviewStatus review, ReviewProgress progress) {
    Stream<OverviewTask> ofCase =
        view.assessment().caseDuties().stream()
            .flatMap(
                duties ->
                    new OverviewTaskBuilder(view, duties, head.base())
                        .tasks(ReviewProgress.of(duties, now())).stream());
    return Stream.concat(
            new OverviewTaskBuilder(view, review, head.base()).tasks(progress).stream(), ofCase)
        .sorted(Comparator.comparing(OverviewTask::priority))
        .toList();
  }

  private CasePage.Review summary(ReviewStatus review, ReviewStatus shown) {
    String status = "";
    if (view.assessment().reviews().size() > 1 && view.reads(review.review())) {
      ReviewProgress progress = ReviewProgress.of(review, now());
      status =
          Stream.of(
                  progress
                      .currentStage()
                      .map(stage -> "Stage: " + stage.name())
                      .or(() -> review.ended().map(ended -> "Finished")),
                  progress.outcome().map(ReviewOutcome::label),
                  progress.clock().map(StatutoryClock::headline))
              .flatMap(Optional::stream)
              .collect(Collectors.joining(". "));
    }
    return new CasePage.Review(
        review.review(),
        review.type().name(),
        status,
        head.base() + "?review=" + Urls.encode(review.review()),
        review.review().equals(shown.review()));
  }

  /** Returns the URL for doing a step, or of its status if the user cannot do it. */
  String taskUrl(String review, String step) {
    boolean itself = review.equals("case");
    String id = itself ? ReviewType.OF_CASE : review;
    Optional<ReviewStatus> status = view.assessment().review(id);
    if (status.isEmpty()) {
      return head.base() + "/steps";
    }
    String anchor = itself ? "#the-case" : "#review-" + status.get().review();
    return new ToDoListBuilder(status.get(), view, CaseHeader.stepsUrl(head.base(), id), now())
        .at(step)
        .orElse(head.base() + "/steps" + anchor);
  }

  /** Returns the user's required tasks, soonest first. Optional ones appear on the steps page. */
  List<ToDo> todo() {
    return view.assessment().all().stream()
        .flatMap(
            review ->
                new ToDoListBuilder(
                        review, view, CaseHeader.stepsUrl(head.base(), review.review()), now())
                    .required())
        .sorted(Comparator.comparing(ToDoListBuilder.RequiredTask::dueBefore))
        .map(ToDoListBuilder.RequiredTask::todo)
        .distinct()
        .toList();
  }

  private Instant now() {
    return view.assessment().about();
  }
}
