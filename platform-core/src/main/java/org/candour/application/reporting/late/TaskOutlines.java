package org.candour.application.reporting.late;

import java.time.LocalDate;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.candour.application.common.duties.RecurringDutyCalculator;
import org.candour.application.common.referral.ReferralAccess;
import org.candour.application.common.request.RequestContext;
import org.candour.application.common.store.CaseRow;
import org.candour.application.common.store.DueRow;
import org.candour.application.common.store.HomeListRepository.HomeList;
import org.candour.application.meetings.DueDuty;
import org.candour.application.reporting.summary.PastReviewSummariser;
import org.candour.application.reporting.summary.ReviewSummaryQuery;
import org.candour.application.reporting.summary.UnfinishedWork;
import org.candour.application.reporting.summary.WaitingReferrals;
import org.candour.domain.framework.Framework;
import org.candour.domain.pathway.Owner;
import org.candour.domain.time.DueDates;
import org.candour.domain.time.LondonTime;
import org.candour.engine.summary.CaseSummary;
import org.candour.engine.summary.OwingParty;
import org.candour.engine.summary.ReviewSummary;
import org.candour.engine.tasks.Task;

/**
 * The part of the task query that serves readers who may be unable to open a task's case. It alone
 * says which sources the late list, Overview and the board paper have.
 *
 * <p>An outline names the party in the policy, never a person. To-dos and chases are no source.
 *
 * @param recurring every recurring deadline
 */
record TaskOutlines(RequestContext request, UnfinishedWork unfinished, List<DueRow> recurring) {

  /** A live or imported review, with the tasks of its case. */
  record OfReview(ReviewSummary review, List<Task> tasks) {}

  Stream<OfReview> ofReviews() {
    PastReviewSummariser past = new PastReviewSummariser(request.data());
    return Stream.concat(
        unfinished.cases().values().stream()
            .flatMap(
                summary ->
                    summary.reviews().stream()
                        .map(review -> new OfReview(review, tasksFor(review, summary)))),
        unfinished.imported().stream().map(review -> new OfReview(review, past.deadlines(review))));
  }

  /** Leaves out the undated tasks of work for a recurring task, which is listed when it is due. */
  private List<Task> tasksFor(ReviewSummary review, CaseSummary summary) {
    boolean dated =
        recurring.stream()
            .anyMatch(
                row ->
                    DueDuty.isCarriedOut(request.framework(), row, review.type(), summary.duty()));
    return summary.tasks().stream()
        .filter(
            task ->
                !dated || task.dueBefore().isPresent() || task.kind() == Task.Kind.ANSWER_CHALLENGE)
        .toList();
  }

  /**
   * Returns what is behind outside any review: recurring work, and referrals that are undecided.
   */
  Stream<SingleTask> behindOutsideReviews(Set<HomeList> withRows) {
    return Stream.of(
            missedRecurring(),
            unfinished.cases().entrySet().stream()
                .flatMap(each -> withoutReview(each.getKey(), each.getValue()).stream()),
            withRows.contains(HomeList.PUBLIC_REFERRALS)
                ? waitingReferrals()
                : Stream.<SingleTask>empty())
        .flatMap(Function.identity());
  }

  private Stream<SingleTask> waitingReferrals() {
    ReferralAccess access = ReferralAccess.of(request);
    WaitingReferrals referrals = new WaitingReferrals(new ReviewSummaryQuery(request).projector());
    return referrals.possiblyLate().stream()
        .flatMap(
            row ->
                referrals
                    .timing(row)
                    .flatMap(timing -> ifBehind(toDecide(timing), row.reference(), "referrals/"))
                    .filter(
                        late ->
                            access.exclusions(row).stream()
                                .noneMatch(closed -> closed.person().equals(request.person())))
                    .stream());
  }

  private static Task toDecide(Task.Timing timing) {
    return Task.duty(
        "", "", "Accept or decline the referral", OwingParty.BUSINESS_UNIT.asOwner(), timing);
  }

  private Optional<SingleTask> withoutReview(CaseRow row, CaseSummary summary) {
    return summary.tasks().stream()
        .filter(task -> summary.reviews().isEmpty())
        .flatMap(task -> ifBehind(task, row.reference(), "cases/").stream())
        .min(
            Comparator.comparing(SingleTask::standing)
                .thenComparing(late -> late.task().timing().first()));
  }

  private Optional<SingleTask> ifBehind(Task task, String reference, String folder) {
    String path = request.caller().canSeePublicReferrals() ? folder + reference : "";
    return task.standing(request.now())
        .map(
            standing ->
                new SingleTask(LateItem.Kind.REFERRAL, standing, reference, reference, task, path));
  }

  /** Each is dated from its oldest period. */
  private Stream<SingleTask> missedRecurring() {
    Framework framework = request.framework();
    List<DueRow> passed =
        recurring.stream().filter(row -> DueDates.hasPassed(row.dueAt(), request.now())).toList();
    return Stream.concat(
        DueDuty.in(framework, passed).stream()
            .map(
                due ->
                    task(
                        due.duty().id(),
                        due.duty().taskName(),
                        due.duty().owner(),
                        due.dates().first(),
                        "duties/" + due.duty().id())),
        framework.bodies().keySet().stream().flatMap(body -> meeting(body, passed).stream()));
  }

  private Optional<SingleTask> meeting(String body, List<DueRow> passed) {
    Owner group = new Owner.OfBody(body, request.bodyName(body));
    List<LocalDate> missed =
        passed.stream()
            .filter(
                row ->
                    RecurringDutyCalculator.isMeeting(row)
                        && row.responsibleParty().equals(group.code()))
            .map(row -> LondonTime.lastDay(row.dueAt()))
            .distinct()
            .sorted()
            .toList();
    return missed.stream()
        .findFirst()
        .map(due -> task(group.code(), MissedMeetings.taskName(missed.size()), group, due, ""));
  }

  private static SingleTask task(String id, String name, Owner owner, LocalDate due, String path) {
    Task task =
        Task.duty(
            "", id, name, OwingParty.of(owner).asOwner(), Task.Timing.of(Task.Due.endOf(due)));
    return new SingleTask(LateItem.Kind.RECURRING_TASK, Task.Standing.OVERDUE, id, "", task, path);
  }
}
