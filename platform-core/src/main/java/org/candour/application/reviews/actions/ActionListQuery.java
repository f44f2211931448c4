package org.candour.application.reviews.actions;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.candour.application.common.lists.ListRows;
import org.candour.application.common.request.RequestContext;
import org.candour.application.common.store.CaseRow;
import org.candour.application.common.store.ReadKind;
import org.candour.application.common.store.actions.ActionItem;
import org.candour.application.reviews.actions.ActionAccessPolicy.VisibleActions;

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

  /** The place of a live or an imported action in the list, before its text is read. */
  private record Row(LocalDate due, Optional<ActionItem> live, Optional<ImportedAction> imported) {}

  ListRows.Page<ListedAction> page(
      ActionSearchCriteria criteria, int number, boolean withImported) {
    List<Row> rows = rows(criteria, withImported);
    long skipped = (number - 1L) * PAGE;
    if (criteria.text().isBlank()) {
      return toPage(views(rows.stream().skip(skipped).limit(PAGE).toList()), number, rows.size());
    }
    List<ListedAction> found = matching(rows, criteria);
    return toPage(found.stream().skip(skipped).limit(PAGE).toList(), number, found.size());
  }

  /** Returns all matching actions, for export. */
  List<ListedAction> unpaged(ActionSearchCriteria criteria, boolean withImported) {
    return logAccess(matching(rows(criteria, withImported), criteria));
  }

  static List<ActionView> live(List<ListedAction> listed) {
    return listed.stream()
        .filter(ActionView.class::isInstance)
        .map(ActionView.class::cast)
        .toList();
  }

  private List<Row> rows(ActionSearchCriteria criteria, boolean withImported) {
    request.listings().refreshExpired();
    List<Row> rows = new ArrayList<>();
    for (ActionItem item : actions.matching(criteria.filter(request.today()))) {
      rows.add(new Row(item.row().by(), Optional.of(item), Optional.empty()));
    }
    if (withImported) {
      for (ImportedAction past : new ImportedActionQuery(request).matching(criteria)) {
        rows.add(
            new Row(
                past.item().progress().due().orElse(LocalDate.MAX),
                Optional.empty(),
                Optional.of(past)));
      }
    }
    rows.sort(Comparator.comparing(Row::due));
    return rows;
  }

  private List<ListedAction> matching(List<Row> rows, ActionSearchCriteria criteria) {
    return views(rows).stream().filter(criteria::matchesText).toList();
  }

  private ListRows.Page<ListedAction> toPage(List<ListedAction> views, int number, long total) {
    return new ListRows.Page<>(logAccess(views), number, PAGE, total);
  }

  /** Writes an access log entry for each case shown, as when the case is opened. */
  private List<ListedAction> logAccess(List<ListedAction> views) {
    if (views.stream().anyMatch(ImportedAction.class::isInstance)) {
      new ImportedActionQuery(request).logAccess();
    }
    Set<String> references =
        live(views).stream().map(ActionView::reference).collect(Collectors.toSet());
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

  private List<ListedAction> views(List<Row> rows) {
    read.putAll(actions.read(rows.stream().flatMap(row -> row.live().stream()).toList()));
    Map<String, ImportedAction> imported =
        new ImportedActionQuery(request)
            .read(rows.stream().flatMap(row -> row.imported().stream()).toList());
    List<ListedAction> views = new ArrayList<>();
    for (Row row : rows) {
      row.live().flatMap(this::view).ifPresent(views::add);
      row.imported().map(past -> imported.get(past.item().id())).ifPresent(views::add);
    }
    return views;
  }

  private Optional<ActionView> view(ActionItem item) {
    return Optional.ofNullable(read.get(item.row().caseId()))
        .flatMap(
            seen ->
                seen.plan()
                    .action(item.row().action())
                    .map(action -> new ActionViewBuilder(request).of(seen, action)));
  }
}
