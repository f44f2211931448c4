package org.candour.application.work.home;

import java.time.LocalDate;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.common.lists.ListRows;
import org.candour.application.common.lists.ListedTask;
import org.candour.application.common.request.Officer;
import org.candour.application.common.request.Officers;
import org.candour.application.common.request.RequestContext;
import org.candour.application.common.store.DueFilter;
import org.candour.application.common.store.DueRow;
import org.candour.application.work.waiting.WaitingQuery;
import org.candour.application.work.worklist.OthersTasks;
import org.candour.application.work.worklist.TaskQuery;
import org.candour.application.work.worklist.TeamTasks;
import org.candour.domain.time.LondonTime;

/** Reads the business unit's part of the home page. */
record DeskQuery(TaskQuery tasks, TeamTasks team, List<DueRow> recurring) {

  /** The most of others' tasks that are read for the week. */
  private static final int MOST_OWED = 30;

  Desk read(TeamTasks.Whose whose, ListRows.Page<ListedTask> shown, LiveReviews reviews) {
    RequestContext request = tasks.request();
    Map<String, Officer> leads =
        new Officers(request)
            .leadsOf(
                Stream.concat(
                        shown.rows().stream().map(ListedTask::reference),
                        reviews.rows().stream().map(LiveReviews.Review::reference))
                    .filter(reference -> !reference.isEmpty())
                    .collect(Collectors.toSet()));
    OthersTasks others = tasks.others(recurring);
    DueFilter soon = fromNowUntil(new WaitingQuery(request).lastDaySoon());
    long dueSoon = others.count(soon, Desk.COUNT_CAP + 1L);
    Desk.Waiting waiting = new Desk.Waiting(others.countOverdue(Desk.COUNT_CAP + 1L), dueSoon);
    return new Desk(
        whose,
        shown.total() > Desk.COUNT_CAP ? Optional.empty() : team.count(whose.other()),
        team.officersOf(shown.rows(), leads),
        leads,
        overdue(shown),
        waiting,
        week(others, waiting));
  }

  private Desk.Week week(OthersTasks others, Desk.Waiting waiting) {
    RequestContext request = tasks.request();
    LocalDate last = tasks.endOfWeek();
    List<OthersTasks.Found> owed =
        waiting.soon() == 0 ? List.of() : others.withoutText(fromNowUntil(last), 0, MOST_OWED);
    List<OthersTasks.Found> late =
        waiting.overdue() == 0
            ? List.of()
            : others.withoutText(DueFilter.overdueAt(request.now()), 0, MOST_OWED);
    Map<ListedTask, LocalDate> promised =
        new LinkedHashMap<>(
            new WaitingQuery(request)
                .promises(Stream.concat(late.stream(), owed.stream()).toList()));
    promised.values().removeIf(last::isBefore);
    // A task that is promised for its due date is on that day already.
    promised
        .entrySet()
        .removeIf(each -> each.getValue().equals(LondonTime.lastDay(each.getKey().dueBefore())));
    return new Desk.Week(
        Stream.concat(
                late.stream().map(OthersTasks.Found::row).filter(ListedTask::isOverdueNational),
                tasks.nationalThisWeek().stream())
            .toList(),
        new MeetingsAheadQuery(request, tasks.scope()).until(LondonTime.endOf(last)),
        owed.stream().map(OthersTasks.Found::row).toList(),
        promised);
  }

  private DueFilter fromNowUntil(LocalDate last) {
    return OthersTasks.until(last).since(tasks.request().now().plusMillis(1));
  }

  /** The page has every overdue task, unless there are very many. */
  private long overdue(ListRows.Page<ListedTask> shown) {
    return shown.rows().size() < Desk.COUNT_CAP
        ? shown.rows().stream().filter(ListedTask::overdue).count()
        : team.countOverdue();
  }
}
