package org.candour.casework;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.candour.casework.actions.OwnActions;
import org.candour.casework.notes.NoteService;
import org.candour.casework.notes.OwnTask;
import org.candour.casework.request.Lists;
import org.candour.casework.request.Lists.Task;
import org.candour.casework.request.Lists.Wanted.Due;
import org.candour.casework.request.Lists.WorkRow;
import org.candour.casework.request.Request;
import org.candour.casework.store.CaseFilter;
import org.candour.casework.store.DueFilter;
import org.candour.casework.store.DueItem;
import org.candour.casework.store.OpenTo;
import org.candour.casework.store.actions.ActionItem;
import org.candour.criteria.WhoItIsAbout;
import org.candour.time.Civil;

/**
 * Builds the work list page. Merges case deadlines with the caller's post-review actions and own
 * tasks into one list ordered by due date.
 *
 * @param mine the owner codes under which the caller is responsible for work
 * @param own the caller's personal items, earliest first
 */
record WorkOnAPage(WorkLists lists, Lists.Wanted which, Set<String> mine, List<One> own) {

  /**
   * A row with a lazily loaded display form, because an action's text has to be read from its case.
   */
  private record One(WorkRow row, Supplier<WorkRow> shown) {
    static One of(WorkRow row) {
      return new One(row, () -> row);
    }
  }

  static WorkOnAPage of(Request request, Lists.Wanted which) {
    WorkLists lists = new WorkLists(request);
    OwnActions actions = new OwnActions(request);
    return new WorkOnAPage(
        lists,
        which,
        lists.mine(),
        Stream.concat(
                actions.all().stream()
                    .map(
                        item ->
                            new One(
                                row(item, item.row().action(), "", request.now()),
                                () -> said(item, actions))),
                NoteService.tasks(request).stream()
                    .map(task -> new One(row(task, "", request.now()), () -> said(task, request))))
            .sorted(Comparator.comparing(one -> one.row().dueBefore()))
            .toList());
  }

  private static WorkRow said(ActionItem item, OwnActions actions) {
    Request request = actions.request();
    return actions
        .said(item)
        .map(its -> row(item, its.what(), initials(request, its.about()), request.now()))
        .orElseGet(() -> row(item, "An action", "", request.now()));
  }

  private static WorkRow row(ActionItem item, String what, String initials, Instant now) {
    boolean waits = item.row().state().waits();
    Instant end = Civil.endOf(item.row().by());
    return row(
            item.reference(),
            waits ? "Look at what was reported: " + what : what,
            "Action after a review",
            end,
            !waits && !now.isBefore(end),
            new Task(Task.Kind.ACTION, Optional.empty(), item.row().action(), initials))
        .standing(waits ? Optional.of(item.row().state().words()) : Optional.empty());
  }

  private static WorkRow said(OwnTask task, Request request) {
    return row(
        task,
        request
            .data()
            .caseOf(task.reference())
            .map(its -> initials(request, its.about()))
            .orElse(""),
        request.now());
  }

  private static WorkRow row(OwnTask task, String initials, Instant now) {
    Instant end = Civil.endOf(task.note().by().orElseThrow());
    return row(
        task.reference(),
        task.note().name(),
        "A task that you set yourself",
        end,
        !now.isBefore(end),
        new Task(Task.Kind.OWN, Optional.empty(), task.note().id(), initials));
  }

  private static WorkRow row(
      String reference, String what, String kind, Instant end, boolean overdue, Task task) {
    return new WorkRow(reference, "Case " + reference, what, "", kind, end, overdue, true).of(task);
  }

  private static String initials(Request request, WhoItIsAbout who) {
    return WorkRows.initials(request, who);
  }

  private Request request() {
    return lists.request();
  }

  Lists.Work work(int number) {
    OpenTo to = lists.to();
    return lists.work(
        new Lists.Counts(
            request()
                .tx()
                .cases()
                .countUpTo(
                    request().partnership(), to, CaseFilter.status("open"), Lists.COUNTED + 1L),
            count(to, Due.OVERDUE, Lists.COUNTED) + own(Due.OVERDUE).size(),
            count(to, Due.WEEK, Lists.COUNTED) + own(Due.WEEK).size()),
        page(to, number));
  }

  /** Returns all the caller's personal items in display form. */
  List<WorkRow> alone() {
    return own(which.due()).stream().map(one -> one.shown().get()).toList();
  }

  private List<One> own(Due due) {
    Instant soon = request().now().plus(WorkLists.SOON);
    return own.stream()
        .filter(
            one ->
                switch (due) {
                  case ALL -> true;
                  case OVERDUE -> one.row().overdue();
                  case WEEK -> !one.row().overdue() && one.row().dueBefore().isBefore(soon);
                })
        .toList();
  }

  /** Counts up to {@code most + 1}, which signals that there are more. */
  private long count(OpenTo to, Due due, long most) {
    DueFilter wanted = lists.wanted(new Lists.Wanted(which.mine(), due), mine);
    return request().tx().dueDates().countUpTo(request().partnership(), to, wanted, most + 1);
  }

  /**
   * Reads only the stored rows that can appear on the page: one page, plus one extra row for each
   * personal item that might sort before it.
   */
  private Lists.Page<WorkRow> page(OpenTo to, int number) {
    List<One> others = own(which.due());
    long from = (number - 1L) * DueItem.PAGE;
    long start = Math.max(0, from - others.size());
    WorkRows rows = new WorkRows(request(), mine);
    List<One> due =
        request()
            .tx()
            .dueDates()
            .next(
                request().partnership(),
                to,
                lists.wanted(which, mine),
                start,
                (int) (from - start) + DueItem.PAGE)
            .stream()
            .map(item -> One.of(rows.of(item)))
            .toList();
    Instant first = start == 0 || due.isEmpty() ? Instant.MIN : due.get(0).row().dueBefore();
    List<One> later =
        others.stream().filter(one -> !one.row().dueBefore().isBefore(first)).toList();
    long most = Math.max(Lists.COUNTED, from + 2L * DueItem.PAGE);
    long counted = count(to, which.due(), most);
    return new Lists.Page<>(
        Stream.concat(due.stream(), later.stream())
            .sorted(Comparator.comparing(one -> one.row().dueBefore()))
            .skip(from - start - (others.size() - later.size()))
            .limit(DueItem.PAGE)
            .sorted(Comparator.comparing(one -> !one.row().overdue()))
            .map(one -> one.shown().get())
            .toList(),
        number,
        DueItem.PAGE,
        Math.min(counted, most) + others.size(),
        counted > most);
  }
}
