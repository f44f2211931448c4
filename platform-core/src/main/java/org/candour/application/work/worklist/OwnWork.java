package org.candour.application.work.worklist;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.application.common.lists.ListRows;
import org.candour.application.common.request.RequestContext;
import org.candour.application.common.store.AccessScope;
import org.candour.application.common.store.DueFilter;
import org.candour.application.common.store.DueRow;
import org.candour.application.common.store.notes.OwnTaskItem;
import org.candour.application.reviews.actions.AssignedActionQuery;
import org.candour.domain.time.LondonTime;

/** The caller's dated work: tasks in cases, recurring tasks, actions and their own reminders. */
public final class OwnWork {
  private final RequestContext request;
  private final DatedWork.Own dated;
  private final WorkListPageBuilder all;

  /** Takes the result of {@link WorkListQueries#owingScope}, and every recurring deadline. */
  public OwnWork(RequestContext request, AccessScope scope, List<DueRow> recurring) {
    this.request = request;
    dated = DatedWork.Own.of(request, scope, recurring);
    all =
        WorkListPageBuilder.of(
            request,
            new ListRows.WorkFilter(true, ListRows.WorkFilter.Due.ALL),
            dated,
            new AssignedActionQuery(request));
  }

  /** Returns the caller's actions and their own reminders in a case that they have opened. */
  public static List<ListRows.WorkRow> personalIn(
      RequestContext request, RequestContext.OpenedCase opened, List<OwnTaskItem> ownTasks) {
    return WorkListPageBuilder.personalIn(request, opened, ownTasks);
  }

  /** Returns the first rows, with a total that is capped at {@link TaskRepository#COUNT_CAP}. */
  public ListRows.Page<ListRows.WorkRow> first(int maximum) {
    return all.withPersonalItems(dated.first(maximum));
  }

  /** Returns the first rows that match a filter. */
  public ListRows.Page<ListRows.WorkRow> first(ListRows.WorkFilter.Due due, int maximum) {
    return all.filtered(due).page(1, maximum);
  }

  /** Counts without reading any text, so that no access is logged. */
  public long count(ListRows.WorkFilter.Due due) {
    return all.total(due);
  }

  /** Returns the work that is due by the end of today, within the limits on the number of rows. */
  public ListRows.Page<ListRows.WorkRow> pressing(int minimum, int maximum) {
    Instant after = LondonTime.endOf(request.today()).plusSeconds(1);
    long personal = all.unworded().filter(row -> row.dueBefore().isBefore(after)).count();
    return all.withPersonalItems(dated.pressing(after, personal, minimum, maximum));
  }

  /** Returns the first due date that is still to come. */
  public Optional<Instant> nextDue() {
    return Stream.concat(
            dated.rows(DueFilter.all().since(request.now()), 0, 1).stream(), all.unworded())
        .map(ListRows.WorkRow::dueBefore)
        .filter(request.now()::isBefore)
        .min(Comparator.naturalOrder());
  }
}
