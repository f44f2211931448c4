package org.candour.application.actions;

import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.candour.application.request.ListRows;
import org.candour.application.request.RequestContext;
import org.candour.application.store.ReadKind;
import org.candour.application.store.actions.ActionItem;
import org.candour.domain.time.LondonTime;

/**
 * Lists actions across all cases. The projection selects the actions. Their text is loaded from
 * each case, and what is shown is written to the access log.
 */
record ActionListQuery(RequestContext request, Map<String, Map<String, ActionView>> cases) {
  /** The page size. */
  static final int PAGE = 50;

  ActionListQuery(RequestContext request) {
    this(request, new HashMap<>());
  }

  ListRows.Page<ActionView> page(ActionSearchCriteria criteria, int number) {
    List<ActionItem> rows = rows(criteria);
    if (criteria.text().isBlank()) {
      return toPage(
          rows.stream()
              .skip((number - 1L) * PAGE)
              .limit(PAGE)
              .flatMap(item -> view(item).stream())
              .toList(),
          number,
          rows.size());
    }
    List<ActionView> found = all(rows, criteria);
    return toPage(
        found.stream().skip((number - 1L) * PAGE).limit(PAGE).toList(), number, found.size());
  }

  /** Returns all matching actions, for export or printing. */
  List<ActionView> unpaged(ActionSearchCriteria criteria) {
    return logAccess(all(rows(criteria), criteria));
  }

  private List<ActionItem> rows(ActionSearchCriteria criteria) {
    return new ActionAccessPolicy(request).list(criteria.filter(LondonTime.dayOf(request.now())));
  }

  private List<ActionView> all(List<ActionItem> rows, ActionSearchCriteria criteria) {
    return rows.stream()
        .flatMap(item -> view(item).stream())
        .filter(criteria::matchesText)
        .toList();
  }

  private ListRows.Page<ActionView> toPage(List<ActionView> views, int number, long total) {
    return new ListRows.Page<>(logAccess(views), number, PAGE, total);
  }

  /** Writes an access log entry for each case shown, as when the case is opened. */
  private List<ActionView> logAccess(List<ActionView> views) {
    Set<String> references = new LinkedHashSet<>();
    views.forEach(view -> references.add(view.reference()));
    references.stream()
        .flatMap(reference -> request.data().caseOf(reference).stream())
        .forEach(
            row -> request.accessLog().logAccess(request.caller(), ReadKind.ACTIONS, row.id()));
    return views;
  }

  private Optional<ActionView> view(ActionItem item) {
    return Optional.ofNullable(
        cases.computeIfAbsent(item.row().caseId(), this::of).get(item.row().action()));
  }

  private Map<String, ActionView> of(String caseId) {
    Map<String, ActionView> all = new HashMap<>();
    request
        .tx()
        .cases()
        .byId(request.partnership(), caseId)
        .flatMap(new ActionAccessPolicy(request)::visibleIn)
        .ifPresent(
            seen ->
                new ActionViewBuilder(request)
                    .of(seen)
                    .forEach(view -> all.put(view.action().action(), view)));
    return all;
  }
}
