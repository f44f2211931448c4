package org.candour.web.work.worklist;

import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.candour.application.common.lists.ListRows;
import org.candour.application.common.lists.ListRows.WorkFilter.Due;
import org.candour.application.common.lists.ListedTask;
import org.candour.application.common.request.Caller;
import org.candour.application.work.home.HomeService;
import org.candour.application.work.worklist.ListService;
import org.candour.application.work.worklist.TeamTasks;
import org.candour.domain.time.LondonTime;
import org.candour.web.cases.CaseDates;
import org.candour.web.cases.DueLabel;
import org.candour.web.common.Link;
import org.candour.web.common.Pager;
import org.candour.web.common.Urls;

/**
 * View model for the full task list.
 *
 * @param owners the tabs for the user's own tasks and everyone's
 * @param periods the filters on the due date, with their counts
 * @param rows everyone's deadlines
 * @param lines the user's own tasks, or else everyone's that have no due date
 * @param moreUndated whether there may be undated tasks beyond those listed
 * @param spreadsheet the URL of the export
 */
public record WorkPage(
    List<Link> owners,
    List<Link> periods,
    List<Row> rows,
    Pager pager,
    List<TaskLine> lines,
    boolean moreUndated,
    String spreadsheet) {

  /**
   * A task with a due date.
   *
   * @param waits whether its step is not ready, so that Home does not count it
   * @param vacancy a warning that no one is appointed to do it; otherwise empty
   */
  public record Row(
      String name,
      String href,
      String about,
      DueLabel tag,
      String day,
      String owner,
      boolean mine,
      boolean waits,
      String vacancy) {}

  /** A list of tasks. Only the business unit has Team. */
  enum Tab {
    MINE,
    TEAM,
    ALL;

    static Tab of(String code) {
      return Stream.of(values()).filter(tab -> tab.code().equals(code)).findFirst().orElse(MINE);
    }

    static Tab of(TeamTasks.Whose whose) {
      return whose == TeamTasks.Whose.TEAM ? TEAM : MINE;
    }

    String query(Due due) {
      return "?whose=" + code() + "&due=" + due.code();
    }

    private String code() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /** Returns whether the list shows the user's or their team's tasks, rather than everyone's. */
  public boolean mine() {
    return !owners.get(owners.size() - 1).active();
  }

  static WorkPage ofUnit(
      HomeService.UnitTasks unit, TeamTasks.Whose whose, Caller caller, Due due, Instant now) {
    return listing(
        unit.tasks(),
        new Links(caller, Tab.of(whose), due),
        task -> TaskLine.ofUnit(task, unit.officers(), whose, caller, now));
  }

  static WorkPage own(HomeService.OwnTasks tasks, Caller caller, Due due, Instant now) {
    return listing(tasks, new Links(caller, Tab.MINE, due), task -> TaskLine.of(task, caller, now));
  }

  private static WorkPage listing(
      HomeService.OwnTasks tasks, Links links, Function<ListedTask, TaskLine> line) {
    return new WorkPage(
        links.owners(),
        links.periods(tasks.counts().overdue(), tasks.counts().dueThisWeek()),
        List.of(),
        links.pager(tasks.page()),
        tasks.page().rows().stream().map(line).toList(),
        false,
        links.spreadsheet());
  }

  static WorkPage everyones(
      ListRows.Tasks work, List<ListedTask> undated, Caller caller, Due due, Instant now) {
    Links links = new Links(caller, Tab.ALL, due);
    return new WorkPage(
        links.owners(),
        links.periods(work.overdue(), work.dueThisWeek()),
        oncePerTask(work.due().rows().stream().map(row -> row(row, caller, now)).toList()),
        links.pager(work.due()),
        undated.stream().map(task -> TaskLine.of(task, caller, now)).toList(),
        undated.size() == ListService.MAX_UNDATED,
        links.spreadsheet());
  }

  /** The links around the list that is being shown. */
  private record Links(Caller caller, Tab tab, Due due) {
    List<Link> owners() {
      Link everyones = link("Everyone’s deadlines", Tab.ALL, due);
      return caller.canManageCases()
          ? List.of(link("Mine", Tab.MINE, due), link("Team", Tab.TEAM, due), everyones)
          : List.of(link("Your tasks", Tab.MINE, due), everyones);
    }

    List<Link> periods(long overdue, long thisWeek) {
      return List.of(
          link("All", tab, Due.ALL),
          link(
              (tab == Tab.ALL ? "Overdue deadlines (" : "Overdue (")
                  + Counts.capped(overdue, ListRows.COUNT_CAP)
                  + ")",
              tab,
              Due.OVERDUE),
          link(
              "Due this week (" + Counts.capped(thisWeek, ListRows.COUNT_CAP) + ")",
              tab,
              Due.WEEK));
    }

    Pager pager(ListRows.Page<?> page) {
      return Pager.of(page, base() + "/work" + tab.query(due) + "&page=");
    }

    String spreadsheet() {
      return base() + "/spreadsheets/deadlines" + (tab == Tab.ALL ? Tab.ALL : Tab.MINE).query(due);
    }

    private Link link(String text, Tab list, Due period) {
      return new Link(text, base() + "/work" + list.query(period), list == tab && period == due);
    }

    private String base() {
      return Urls.inPartnership(caller);
    }
  }

  /** A step can have several time limits. The rows are in date order, so the earliest is kept. */
  private static List<Row> oncePerTask(List<Row> rows) {
    Set<List<String>> seen = new HashSet<>();
    return rows.stream()
        .filter(row -> seen.add(List.of(row.name(), row.href(), row.about(), row.owner())))
        .toList();
  }

  private static Row row(ListedTask row, Caller caller, Instant now) {
    DueLabel label =
        row.details()
            .status()
            .map(text -> row.overdue() ? DueLabel.late(text) : DueLabel.attention(text))
            .orElseGet(() -> DueLabel.listed(row.dueBefore(), row.overdue(), now));
    String day = CaseDates.brief(LondonTime.lastDay(row.dueBefore()), LondonTime.dayOf(now));
    return new Row(
        row.name(),
        TaskLine.href(row, caller),
        row.about().endsWith(row.reference())
            ? row.about()
            : TaskLine.join(", ", row.about(), row.reference()),
        label,
        row.details()
            .closed()
            .map(why -> day + " (" + why + ")")
            .orElse(label.isPlain() ? "" : day),
        row.details().ownerName(),
        row.details().mine(),
        row.task().filter(task -> task.rank().queued()).isPresent(),
        row.details().vacancy().orElse(""));
  }
}
