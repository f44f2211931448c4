package org.candour.application.reviews.actions;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.candour.application.common.request.ListRows;
import org.candour.application.common.request.RequestContext;
import org.candour.application.common.store.CaseRow;
import org.candour.application.common.store.ReadKind;
import org.candour.application.common.store.actions.ActionItem;
import org.candour.application.reviews.actions.ActionAccessPolicy.VisibleActions;
import org.candour.domain.time.LondonTime;

/**
 * Lists actions across all cases. The projection selects the actions. Their text is loaded from
 * each case, and what is shown is written to the access log.
 */
record ActionListQuery(
    RequestContext request, ListedActions actions, Map<String, VisibleActions> read) {
  /** The page size. */
  static final int PAGE = 50;

  ActionListQuery(RequestContext request) {
    this(request, new ActionAccessPolicy(request).listed(), new HashMap<>());
  }

  ListRows.Page<ActionView> page(ActionSearchCriteria criteria, int number) {
    List<ActionItem> rows = rows(criteria);
    long skipped = (number - 1L) * PAGE;
    if (criteria.text().isBlank()) {
      return toPage(views(rows.stream().skip(skipped).limit(PAGE).toList()), number, rows.size());
    }
    List<ActionView> found = matching(rows, criteria);
    return toPage(found.stream().skip(skipped).limit(PAGE).toList(), number, found.size());
  }

  /** Returns all matching actions, for export or printing. */
  List<ActionView> unpaged(ActionSearchCriteria criteria) {
    return logAccess(matching(rows(criteria), criteria));
  }

  private List<ActionItem> rows(ActionSearchCriteria criteria) {
    request.listings().refreshExpired();
    return actions.matching(criteria.filter(LondonTime.dayOf(request.now())));
  }

  private List<ActionView> matching(List<ActionItem> rows, ActionSearchCriteria criteria) {
    return views(rows).stream().filter(criteria::matchesText).toList();
  }

  private ListRows.Page<ActionView> toPage(List<ActionView> views, int number, long total) {
    return new ListRows.Page<>(logAccess(views), number, PAGE, total);
  }

  /** Writes an access log entry for each case shown, as when the case is opened. */
  private List<ActionView> logAccess(List<ActionView> views) {
    Set<String> references = views.stream().map(ActionView::reference).collect(Collectors.toSet());
    request
        .accessLog()
        .logAccesses(
            request.caller(),
            ReadKind.ACTIONS,
            read.values().stream()
                .map(VisibleActions::row)
                .filter(row -> references.contains(row.reference()))
                .map(CaseRow::id)
                .toList());
    return views;
  }

  private List<ActionView> views(List<ActionItem> items) {
    read.putAll(actions.read(items));
    ActionViewBuilder builder = new ActionViewBuilder(request);
    return items.stream()
        .flatMap(
            item ->
                Optional.ofNullable(read.get(item.row().caseId()))
                    .flatMap(
                        seen ->
                            seen.plan()
                                .action(item.row().action())
                                .map(action -> builder.of(seen, action)))
                    .stream())
        .toList();
  }
}
