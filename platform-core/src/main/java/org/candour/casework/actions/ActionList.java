package org.candour.casework.actions;

import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.candour.casework.request.Lists;
import org.candour.casework.request.Request;
import org.candour.casework.store.ReadKind;
import org.candour.casework.store.actions.ActionItem;
import org.candour.time.Civil;

/**
 * Lists actions across all cases. The projection selects the actions. Their text is loaded from
 * each case, and what is shown is written to the access log.
 */
record ActionList(Request request, Map<String, Map<String, ActionView>> cases) {
  /** The page size. */
  static final int PAGE = 50;

  ActionList(Request request) {
    this(request, new HashMap<>());
  }

  Lists.Page<ActionView> page(ActionsWanted wanted, int number) {
    List<ActionItem> rows = rows(wanted);
    if (wanted.text().isBlank()) {
      return shown(
          rows.stream()
              .skip((number - 1L) * PAGE)
              .limit(PAGE)
              .flatMap(item -> view(item).stream())
              .toList(),
          number,
          rows.size());
    }
    List<ActionView> found = all(rows, wanted);
    return shown(
        found.stream().skip((number - 1L) * PAGE).limit(PAGE).toList(), number, found.size());
  }

  /** Returns all matching actions, for export or printing. */
  List<ActionView> whole(ActionsWanted wanted) {
    return read(all(rows(wanted), wanted));
  }

  private List<ActionItem> rows(ActionsWanted wanted) {
    return new ActionDoor(request).list(wanted.filter(Civil.dayOf(request.now())));
  }

  private List<ActionView> all(List<ActionItem> rows, ActionsWanted wanted) {
    return rows.stream().flatMap(item -> view(item).stream()).filter(wanted::isIn).toList();
  }

  private Lists.Page<ActionView> shown(List<ActionView> views, int number, long total) {
    return new Lists.Page<>(read(views), number, PAGE, total);
  }

  /** Writes an access log entry for each case shown, as when the case is opened. */
  private List<ActionView> read(List<ActionView> views) {
    Set<String> references = new LinkedHashSet<>();
    views.forEach(view -> references.add(view.reference()));
    references.stream()
        .flatMap(reference -> request.data().caseOf(reference).stream())
        .forEach(row -> request.readings().opened(request.caller(), ReadKind.ACTIONS, row.id()));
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
        .flatMap(new ActionDoor(request)::open)
        .ifPresent(
            seen ->
                new ActionViews(request)
                    .of(seen)
                    .forEach(view -> all.put(view.action().action(), view)));
    return all;
  }
}
