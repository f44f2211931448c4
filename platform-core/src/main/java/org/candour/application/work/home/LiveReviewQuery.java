package org.candour.application.work.home;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.candour.application.cases.SubjectLabels;
import org.candour.application.common.lists.ListRows;
import org.candour.application.common.request.RequestContext;
import org.candour.application.common.store.AccessScope;
import org.candour.application.common.store.CaseMeetingRow;
import org.candour.application.common.store.MeetingRow;
import org.candour.application.common.store.ReviewProgressRow;
import org.candour.application.common.store.ReviewProgressRow.Phase;
import org.candour.application.common.store.progress.ProgressRepository;
import org.candour.application.common.store.progress.ReviewItem;
import org.candour.application.common.store.summary.SummaryRepository;
import org.candour.application.work.worklist.TaskQuery;
import org.candour.application.work.worklist.VisibleProgress;
import org.candour.application.work.worklist.WorkListQueries;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.time.LondonTime;
import org.candour.engine.tasks.LocalDeadline;
import org.candour.engine.tasks.Task;
import org.candour.engine.tasks.VisibleTask;

/** Finds the most urgent live reviews with a fixed number of bounded queries. */
record LiveReviewQuery(WorkListQueries lists, AccessScope to) {
  /** The reviews shown in each phase to users who see every case. */
  private static final int ROWS = 10;

  /** The reviews shown in each phase to other users. */
  private static final int FEW_ROWS = 3;

  private static final int MAX_LIMITS = 100;
  private static final List<Phase> LIVE = List.of(Phase.INITIAL, Phase.FOLLOW_UP);

  private RequestContext request() {
    return lists.request();
  }

  /**
   * Returns the overdue reviews, then the delayed ones, then others by due date. Tasks are read
   * only where they may give the date to show.
   */
  LiveReviews worstFirst(Set<String> overdue) {
    PartnershipId partnership = request().partnership();
    ProgressRepository progress = request().repository(ProgressRepository.class);
    AccessScope live =
        request().listings().narrow(to, limit -> progress.casesIn(partnership, LIVE, limit));
    List<SummaryRepository.ReviewKey> all =
        progress.worstFirst(partnership, live, overdue, ListRows.COUNT_CAP + 1);
    List<SummaryRepository.ReviewKey> shown = all.stream().limit(ROWS).toList();
    List<ReviewItem> ofCases =
        progress.ofCases(
            partnership, live, shown.stream().map(SummaryRepository.ReviewKey::caseId).toList());
    List<ReviewItem> first =
        shown.stream()
            .flatMap(
                key ->
                    ofCases.stream()
                        .filter(
                            item ->
                                item.inCase().id().equals(key.caseId())
                                    && item.row().review().equals(key.review())))
            .toList();
    return new LiveReviews(
        rows(visible(first).check(first, this::needsTasks), overdue),
        all.size(),
        0,
        0,
        List.of(),
        false);
  }

  private boolean mayHaveLocalDeadline(ReviewItem item) {
    return typeOf(item.row())
        .flatMap(type -> item.row().clock().filter(clock -> LocalDeadline.isPossible(type, clock)))
        .isPresent();
  }

  /** A reader of every case can take the first due date from the case's row instead. */
  private boolean needsTasks(ReviewItem item) {
    return (item.row().clock().isEmpty() && !to.everyCase()) || mayHaveLocalDeadline(item);
  }

  private Optional<ReviewType> typeOf(ReviewProgressRow row) {
    return Optional.ofNullable(request().framework().reviews().get(row.type()));
  }

  private VisibleProgress visible(List<ReviewItem> items) {
    return VisibleProgress.of(request(), to, items.stream().map(ReviewItem::inCase).toList());
  }

  /** Returns the reviews of each phase whose tasks are most urgent, and the time limits ahead. */
  LiveReviews find(Instant calendarEnd) {
    PartnershipId partnership = request().partnership();
    Instant now = request().now();
    ProgressRepository progress = request().repository(ProgressRepository.class);
    int maximum = to.everyCase() ? ROWS : FEW_ROWS;
    AccessScope live =
        request().listings().narrow(to, limit -> progress.casesIn(partnership, LIVE, limit));
    List<ReviewItem> urgent = new ArrayList<>();
    long total = 0;
    for (Phase phase : LIVE) {
      List<ReviewItem> items = progress.mostUrgent(partnership, live, phase, maximum);
      urgent.addAll(items);
      total +=
          items.size() < maximum
              ? items.size()
              : progress.count(partnership, live, phase, ListRows.COUNT_CAP + 1L);
    }
    List<LiveReviews.Review> rows = rows(visible(urgent).check(urgent), Set.of());
    if (!to.everyCase() || total == 0) {
      return new LiveReviews(rows, total, 0, 0, List.of(), false);
    }
    ProgressRepository.ReviewClocks clocks =
        progress.clocks(partnership, to, now, calendarEnd, LiveReviews.ALERT_CAP + 1L, MAX_LIMITS);
    return new LiveReviews(
        rows,
        total,
        clocks.passed(),
        new TaskQuery(request(), to).countOverdueReturns(LiveReviews.ALERT_CAP + 1L),
        clocks.ending().stream().flatMap(this::limit).toList(),
        clocks.ending().size() == MAX_LIMITS);
  }

  private Stream<LiveReviews.TimeLimit> limit(ReviewItem item) {
    return item.row().clock().stream()
        .map(
            clock ->
                new LiveReviews.TimeLimit(
                    item.inCase().reference(),
                    SubjectLabels.of(request(), item.inCase().about()),
                    clock.caption(),
                    clock.due()));
  }

  private List<LiveReviews.Review> rows(List<VisibleProgress.Review> visible, Set<String> overdue) {
    List<CaseMeetingRow> meetings =
        request()
            .tx()
            .meetings()
            .ofCases(
                request().partnership(),
                visible.stream().map(review -> review.inCase().id()).toList());

    return visible.stream()
        .filter(review -> review.row().phase() != Phase.COMPLETED)
        .map(
            review ->
                row(
                    review,
                    meetings,
                    overdue.contains(review.inCase().id() + "/" + review.row().review())))
        .toList();
  }

  private LiveReviews.Review row(
      VisibleProgress.Review review, List<CaseMeetingRow> meetings, boolean overdue) {
    ReviewProgressRow row = review.row();
    return new LiveReviews.Review(
        review.inCase().reference(),
        SubjectLabels.of(request(), review.inCase().about()),
        lists.typeName(row.type()),
        row,
        row.clock().map(clock -> clock.at(request().now(), request().data().calendar())),
        meeting(review, meetings),
        overdue,
        nextTask(review),
        review.tasks().stream()
            .filter(task -> task.kind() == Task.Kind.RETURN)
            .flatMap(task -> task.dueBefore().stream())
            .min(Comparator.naturalOrder()),
        typeOf(row)
            .flatMap(
                type ->
                    row.clock().flatMap(clock -> LocalDeadline.of(type, clock, review.tasks()))),
        review.tasks().stream()
            .flatMap(task -> task.dueBefore().stream())
            .min(Comparator.naturalOrder())
            .or(() -> review.inCase().nextDueAt().filter(any -> to.everyCase())));
  }

  private Optional<MeetingRow> meeting(VisibleProgress.Review review, List<CaseMeetingRow> all) {
    List<MeetingRow> meetings =
        all.stream()
            .filter(listed -> listed.item().caseId().equals(review.inCase().id()))
            .filter(listed -> listed.item().review().equals(Optional.of(review.row().review())))
            .filter(listed -> !listed.item().isOffAgenda())
            .map(CaseMeetingRow::meeting)
            .filter(meeting -> !meeting.cancelled())
            .toList();
    Instant today = LondonTime.startOf(LondonTime.dayOf(request().now()));
    return meetings.stream()
        .filter(meeting -> !meeting.startsAt().isBefore(today))
        .findFirst()
        .or(() -> meetings.stream().reduce((earlier, later) -> later));
  }

  private Optional<VisibleTask> nextTask(VisibleProgress.Review review) {
    TaskQuery query = new TaskQuery(request(), to);
    List<VisibleTask> tasks =
        review.tasks().stream().map(task -> new VisibleTask(task, query.isOwn(task))).toList();

    return VisibleTask.next(tasks, request().now());
  }
}
