package org.candour.application.work.worklist;

import java.time.Instant;
import java.time.LocalDate;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.cases.SubjectLabels;
import org.candour.application.common.lists.ListedTask;
import org.candour.application.common.request.RequestContext;
import org.candour.application.common.store.DueFilter;
import org.candour.application.common.store.progress.ProgressRepository;
import org.candour.application.common.store.progress.ReviewItem;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.time.LondonTime;
import org.candour.engine.progress.ClockSnapshot;
import org.candour.engine.progress.NationalDeadline;
import org.candour.engine.tasks.Task;

/**
 * Finds the national deadlines that are still to come: the time limits that a national rule sets,
 * and the clocks of reports to the national Panel, whichever rule sets those.
 */
record NationalDeadlines(TaskQuery query, MergedTasks.Stored deadlines) {
  /** The most that are read of each of the two kinds. */
  private static final int MOST = 15;

  /** A report's row, which stands for every step that stops its clock. */
  private record Report(ListedTask row, String review, List<String> steps) {
    boolean covers(ListedTask other) {
      return other.reference().equals(row.reference())
          && other.dueBefore().equals(row.dueBefore())
          && other
              .task()
              .filter(task -> task.review().equals(review) && steps.contains(task.step()))
              .isPresent();
    }
  }

  /** Returns each of them once, soonest first. */
  List<ListedTask> until(LocalDate last) {
    List<Report> reports = reports(LondonTime.endOf(last));
    return Stream.concat(
            reports.stream().map(Report::row),
            setByNationalRules(last)
                .filter(row -> reports.stream().noneMatch(report -> report.covers(row))))
        .sorted(Comparator.comparing(ListedTask::dueBefore))
        .toList();
  }

  private List<Report> reports(Instant until) {
    RequestContext request = query.request();
    List<ReviewType> types =
        request.data().history().versions().stream()
            .flatMap(framework -> framework.reviews().values().stream())
            .filter(NationalDeadline::reportsToPanel)
            .toList();
    Set<String> ids =
        types.stream().map(ReviewType::id).collect(Collectors.toCollection(TreeSet::new));
    return request
        .repository(ProgressRepository.class)
        .ending(request.partnership(), query.scope(), ids, request.now(), until, MOST)
        .stream()
        .flatMap(
            item ->
                item.row().clock().stream()
                    .filter(
                        clock ->
                            types.stream()
                                .anyMatch(
                                    type ->
                                        type.id().equals(item.row().type())
                                            && NationalDeadline.isForReport(type, clock)))
                    .map(clock -> report(item, clock)))
        .toList();
  }

  private Report report(ReviewItem item, ClockSnapshot clock) {
    RequestContext request = query.request();
    String reference = item.inCase().reference();
    return new Report(
        new ListedTask(
            ListedTask.Kind.WORK,
            clock.caption(),
            reference,
            SubjectLabels.of(request, item.inCase().about()),
            "",
            TaskPaths.of("cases", reference),
            ListedTask.Timing.of(new Task.Due(clock.dueBefore(), false, ""), request.now())),
        item.row().review(),
        clock.steps());
  }

  private Stream<ListedTask> setByNationalRules(LocalDate last) {
    Set<String> rules = query.nationalRules();
    if (rules.isEmpty()) {
      return Stream.empty();
    }
    DueFilter dates = OthersTasks.until(last).since(query.request().now().plusMillis(1));
    Set<List<String>> seen = new HashSet<>();
    return deadlines.rows(dates.deadlinesOf(rules), 0, MOST).stream()
        .filter(row -> seen.add(List.of(row.path(), row.name())));
  }
}
