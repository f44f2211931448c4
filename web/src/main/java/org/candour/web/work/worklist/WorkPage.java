package org.candour.web.work.worklist;

import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.candour.application.common.request.Caller;
import org.candour.application.common.request.ListRows;
import org.candour.application.common.request.ListRows.WorkFilter.Due;
import org.candour.application.work.worklist.ListService;
import org.candour.domain.time.LondonTime;
import org.candour.web.common.Badge;
import org.candour.web.common.Link;
import org.candour.web.common.Pager;
import org.candour.web.common.Urls;

/**
 * View model for the full task list.
 *
 * @param owners the tabs for the user's own tasks and everyone's
 * @param periods the filters on the due date, with their counts
 * @param moreUndated whether there may be undated tasks beyond those listed
 * @param spreadsheet the URL of the export
 */
public record WorkPage(
    List<Link> owners,
    List<Link> periods,
    List<Row> rows,
    Pager pager,
    List<TaskLine> undated,
    boolean moreUndated,
    String spreadsheet) {

  /**
   * A task with a due date.
   *
   * @param vacancy a warning that no one is appointed to do it; otherwise empty
   */
  public record Row(
      String name,
      String href,
      String about,
      Badge badge,
      String day,
      String owner,
      boolean mine,
      String vacancy) {}

  /** Returns whether the list shows only the user's own tasks. */
  public boolean mine() {
    return owners.get(0).active();
  }

  static WorkPage of(
      ListRows.Tasks work,
      List<ListRows.OpenTask> undated,
      Caller caller,
      ListRows.WorkFilter filter,
      Instant now) {
    String base = Urls.of("p", caller.user().partnership().value());
    String list = base + "/work";
    boolean mine = filter.mine();
    return new WorkPage(
        List.of(
            new Link("Your tasks", list + query(true, filter.due()), mine),
            new Link("Everyone’s deadlines", list + query(false, filter.due()), !mine)),
        List.of(
            new Link("All", list + query(mine, Due.ALL), filter.due() == Due.ALL),
            new Link(
                "Overdue (" + Counts.capped(work.overdue(), ListRows.COUNT_CAP) + ")",
                list + query(mine, Due.OVERDUE),
                filter.due() == Due.OVERDUE),
            new Link(
                "Due this week (" + Counts.capped(work.dueThisWeek(), ListRows.COUNT_CAP) + ")",
                list + query(mine, Due.WEEK),
                filter.due() == Due.WEEK)),
        oncePerTask(work.due().rows().stream().map(row -> row(row, caller, now)).toList()),
        Pager.of(work.due(), list + query(mine, filter.due()) + "&page="),
        undated.stream().map(task -> TaskLine.of(task, caller, now)).toList(),
        undated.size() == ListService.MAX_UNDATED,
        base + "/spreadsheets/deadlines" + query(mine, filter.due()));
  }

  /** A step can have several time limits. The rows are in date order, so the earliest is kept. */
  private static List<Row> oncePerTask(List<Row> rows) {
    Set<List<String>> seen = new HashSet<>();
    return rows.stream()
        .filter(row -> seen.add(List.of(row.name(), row.href(), row.about(), row.owner())))
        .toList();
  }

  static String query(boolean onlyMine, Due due) {
    return "?whose=" + (onlyMine ? "mine" : "all") + "&due=" + due.code();
  }

  private static Row row(ListRows.WorkRow row, Caller caller, Instant now) {
    TaskLine line = TaskLine.of(row, caller, now);
    return new Row(
        line.name(),
        line.href(),
        line.about(),
        row.status()
            .map(text -> new Badge(row.overdue() ? Badge.Look.OVER : Badge.Look.RISK, text))
            .orElseGet(() -> Badge.listed(row.dueBefore(), row.overdue(), now)),
        LondonTime.format(Badge.lastDay(row.dueBefore()))
            + row.closed().map(why -> " (" + why + ")").orElse(""),
        row.responsiblePartyName(),
        row.mine(),
        row.unassignedReason().orElse(""));
  }
}
