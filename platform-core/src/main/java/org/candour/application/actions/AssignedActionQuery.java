package org.candour.application.actions;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.application.request.RequestContext;
import org.candour.application.store.ReadKind;
import org.candour.application.store.actions.ActionFilter;
import org.candour.application.store.actions.ActionItem;
import org.candour.domain.criteria.CaseSubject;
import org.candour.engine.assessment.ActionStatus;
import org.candour.engine.assessment.ActionStatus.State;

/**
 * Lists the caller's open post-review actions and, for the business unit, those awaiting
 * acceptance.
 */
public final class AssignedActionQuery {
  private static final int MAX_SUMMARY_LENGTH = 150;

  private final RequestContext request;

  /** By case id, because a user often owns several actions of one case. */
  private final Map<String, Optional<ActionAccessPolicy.VisibleActions>> cases = new HashMap<>();

  public AssignedActionQuery(RequestContext request) {
    this.request = request;
  }

  public RequestContext request() {
    return request;
  }

  /**
   * An action's summary for a list.
   *
   * @param about the subject of the case; blank if the caller has no access to it
   */
  public record Summary(String what, CaseSubject about) {}

  /** Returns the projection rows, without the actions' text. */
  public List<ActionItem> all() {
    List<ActionFilter> wanted =
        request.caller().inBusinessUnit()
            ? List.of(ActionFilter.open().assignedToCaller(), ActionFilter.all().in(State::waits))
            : List.of(ActionFilter.open().assignedToCaller());
    return wanted.stream()
        .flatMap(filter -> new ActionAccessPolicy(request).list(filter).stream())
        .toList();
  }

  /** Loads an action's summary from its case and logs the access. */
  public Optional<Summary> summarise(ActionItem item) {
    return cases
        .computeIfAbsent(
            item.row().caseId(),
            id ->
                Optional.ofNullable(new ActionAccessPolicy(request).visibleIn(List.of(id)).get(id)))
        .flatMap(
            seen -> seen.plan().action(item.row().action()).map(action -> summarise(seen, action)));
  }

  private Summary summarise(ActionAccessPolicy.VisibleActions seen, ActionStatus action) {
    request.accessLog().logAccess(request.caller(), ReadKind.ACTIONS, seen.row().id());
    String words = action.what().words();
    return new Summary(
        words.codePointCount(0, words.length()) <= MAX_SUMMARY_LENGTH
            ? words
            : words.substring(0, words.offsetByCodePoints(0, MAX_SUMMARY_LENGTH)) + "…",
        seen.whole() ? seen.row().about() : CaseSubject.unknown());
  }
}
