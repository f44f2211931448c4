package org.candour.application.work.home;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.application.common.request.ListRows;
import org.candour.application.common.request.RequestContext;
import org.candour.application.common.request.StoredCase;
import org.candour.application.common.store.AccessScope;
import org.candour.application.common.store.CaseMeetingRow;
import org.candour.application.common.store.CaseRow;
import org.candour.application.common.store.MeetingRow;
import org.candour.application.common.store.progress.OpenTaskRow;
import org.candour.application.common.store.progress.ProgressRepository;
import org.candour.application.common.store.progress.ReviewItem;
import org.candour.application.common.store.progress.ReviewProgressRow;
import org.candour.application.common.store.progress.ReviewProgressRow.Phase;
import org.candour.application.work.worklist.SubjectLabels;
import org.candour.application.work.worklist.VisibleProgress;
import org.candour.application.work.worklist.WorkListQueries;
import org.candour.domain.body.Register;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.time.AtInstant;
import org.candour.domain.time.Limit;
import org.candour.domain.time.LondonTime;
import org.candour.engine.assessment.Lateness;
import org.candour.engine.reports.ReportTask;

/** Finds the most urgent live reviews with a fixed number of bounded queries. */
record LiveReviewQuery(WorkListQueries lists, AccessScope to) {
  /** The reviews shown in each phase to users who see every case. */
  private static final int ROWS = 10;

  /**
   * The reviews shown in each phase to other users, for whom each case is checked against its
   * journal.
   */
  private static final int CHECKED_ROWS = 3;

  private static final int MAX_LIMITS = 100;
  private static final List<Phase> LIVE = List.of(Phase.INITIAL, Phase.FOLLOW_UP);

  private RequestContext request() {
    return lists.request();
  }

  LiveReviews find(Instant calendarEnd) {
    PartnershipId partnership = request().partnership();
    Instant now = request().now();
    ProgressRepository progress = request().tx().repository(ProgressRepository.class);
    int maximum = to.everyCase() ? ROWS : CHECKED_ROWS;
    List<ReviewItem> found = progress.mostUrgent(partnership, to, LIVE, maximum);
    List<ReviewItem> urgent = new ArrayList<>();
    long total = 0;
    for (Phase phase : LIVE) {
      List<ReviewItem> items = found.stream().filter(item -> item.row().phase() == phase).toList();
      urgent.addAll(items);
      total +=
          items.size() < maximum
              ? items.size()
              : progress.count(partnership, to, phase, ListRows.COUNT_CAP + 1L);
    }
    List<LiveReviews.Review> rows = rows(urgent);
    if (!to.everyCase() || total == 0) {
      return new LiveReviews(rows, total, 0, 0, List.of(), false);
    }
    ProgressRepository.ReviewClocks clocks =
        progress.clocks(partnership, to, now, calendarEnd, LiveReviews.ALERT_CAP + 1L, MAX_LIMITS);
    return new LiveReviews(
        rows,
        total,
        clocks.passed(),
        progress.countOverdueReturns(partnership, to, now, LiveReviews.ALERT_CAP + 1L),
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

  private List<LiveReviews.Review> rows(List<ReviewItem> urgent) {
    List<VisibleProgress.Review> visible = new VisibleProgress(request(), to).check(urgent);
    List<CaseMeetingRow> meetings =
        request()
            .tx()
            .meetings()
            .ofCases(
                request().partnership(),
                visible.stream().map(review -> review.inCase().id()).toList());
    Map<String, StoredCase> reporting = casesWithReportToSend(visible);
    return visible.stream()
        .filter(review -> review.row().phase() != Phase.COMPLETED)
        .map(review -> row(review, meetings, reporting))
        .toList();
  }

  /** A report's status is not projected, so these cases are read, in one batch. */
  private Map<String, StoredCase> casesWithReportToSend(List<VisibleProgress.Review> visible) {
    List<CaseRow> cases =
        visible.stream()
            .filter(review -> sendingTask(review).isPresent())
            .map(VisibleProgress.Review::inCase)
            .distinct()
            .toList();
    Map<String, StoredCase> files = new HashMap<>();
    if (!cases.isEmpty()) {
      List<StoredCase> stored = request().data().cases().listed(cases);
      for (int i = 0; i < cases.size(); i++) {
        files.put(cases.get(i).id(), stored.get(i));
      }
    }
    return files;
  }

  private Optional<OpenTaskRow> sendingTask(VisibleProgress.Review review) {
    return Optional.ofNullable(request().caller().framework().reviews().get(review.row().type()))
        .flatMap(ReviewType::report)
        .flatMap(
            report ->
                review.tasks().stream()
                    .filter(task -> report.sentAt().contains(task.step()))
                    .min(Comparator.comparingInt(OpenTaskRow::priority)));
  }

  private Optional<String> reportTask(String review, StoredCase listed) {
    return listed
        .assessment(request().now())
        .review(review)
        .flatMap(status -> ReportTask.outstanding(status, listed.caseFile().journal()));
  }

  private LiveReviews.Review row(
      VisibleProgress.Review review,
      List<CaseMeetingRow> meetings,
      Map<String, StoredCase> reporting) {
    ReviewProgressRow row = review.row();
    return new LiveReviews.Review(
        review.inCase().reference(),
        SubjectLabels.of(request(), review.inCase().about()),
        lists.typeName(row.type()),
        row,
        row.clock().map(clock -> clock.at(request().now(), request().data().calendar())),
        meeting(review, meetings),
        row.outcome().isEmpty() && isDecidedByBody(row.type()),
        nextTask(
            review,
            meetings,
            Optional.ofNullable(reporting.get(review.inCase().id()))
                .flatMap(listed -> reportTask(review.row().review(), listed))));
  }

  private Optional<MeetingRow> meeting(VisibleProgress.Review review, List<CaseMeetingRow> all) {
    List<MeetingRow> meetings =
        all.stream()
            .filter(listed -> listed.item().caseId().equals(review.inCase().id()))
            .filter(listed -> listed.item().review().equals(Optional.of(review.row().review())))
            .map(CaseMeetingRow::meeting)
            .filter(meeting -> !meeting.cancelled())
            .toList();
    Instant today = LondonTime.startOf(LondonTime.dayOf(request().now()));
    return meetings.stream()
        .filter(meeting -> !meeting.startsAt().isBefore(today))
        .findFirst()
        .or(() -> meetings.stream().reduce((earlier, later) -> later));
  }

  private boolean isDecidedByBody(String type) {
    return request().caller().framework().pathway(type).stream()
        .flatMap(pathway -> pathway.steps().stream())
        .anyMatch(step -> step instanceof Step.Decision && step.owner() instanceof Owner.OfBody);
  }

  /**
   * A task may have become overdue since the priorities were projected, and then comes first. As on
   * the case overview, an unfinished report comes next, then booking a meeting, and waiting for
   * further returns comes last.
   */
  private Optional<LiveReviews.NextTask> nextTask(
      VisibleProgress.Review review, List<CaseMeetingRow> meetings, Optional<String> reportTask) {
    Optional<OpenTaskRow> sending = reportTask.flatMap(name -> sendingTask(review));
    Instant now = request().now();
    Comparator<OpenTaskRow> mostUrgent =
        Comparator.comparing((OpenTaskRow task) -> !task.isOverdue(now))
            .thenComparing(task -> !sending.equals(Optional.of(task)))
            .thenComparing(
                task ->
                    task.kind() == OpenTaskRow.Kind.RETURN && review.row().returnsReceived() > 0)
            .thenComparing(
                task ->
                    task.kind() != OpenTaskRow.Kind.MEETING
                        || meetingFor(task, review, meetings).isPresent())
            .thenComparingInt(OpenTaskRow::priority)
            .thenComparing(task -> task.dueAt().orElse(Instant.MAX));
    return review.tasks().stream()
        .min(mostUrgent)
        .map(
            task ->
                new LiveReviews.NextTask(
                    task,
                    agencies(task, review.tasks()),
                    lateBy(task, review.row().type()),
                    sending.filter(task::equals).flatMap(row -> reportTask),
                    meetingFor(task, review, meetings)));
  }

  private Optional<MeetingRow> meetingFor(
      OpenTaskRow task, VisibleProgress.Review review, List<CaseMeetingRow> all) {
    return meeting(
        review,
        all.stream()
            .filter(listed -> listed.item().step().equals(Optional.of(task.step())))
            .toList());
  }

  private List<String> agencies(OpenTaskRow next, List<OpenTaskRow> tasks) {
    if (next.kind() != OpenTaskRow.Kind.RETURN) {
      return List.of();
    }
    Register register = request().caller().framework().register();
    return tasks.stream()
        .filter(task -> task.step().equals(next.step()))
        .filter(task -> task.isOverdue(request().now()) == next.isOverdue(request().now()))
        .map(
            task ->
                register.agencyName(
                    task.responsibleParty().substring(task.responsibleParty().indexOf(':') + 1)))
        .sorted()
        .toList();
  }

  private Optional<String> lateBy(OpenTaskRow task, String type) {
    Optional<Limit> unit =
        request()
            .caller()
            .framework()
            .pathway(type)
            .flatMap(pathway -> pathway.step(task.step()))
            .stream()
            .flatMap(step -> step.limits().stream())
            .flatMap(limit -> Lateness.unit(limit.shape()).stream())
            .findFirst();
    return task.dueAt()
        .flatMap(
            due ->
                new Lateness(unit, due, request().data().calendar())
                    .at(new AtInstant(request().now())));
  }
}
