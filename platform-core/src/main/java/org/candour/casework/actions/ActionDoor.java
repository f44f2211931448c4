package org.candour.casework.actions;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.candour.casework.request.PartnershipData;
import org.candour.casework.request.Request;
import org.candour.casework.store.CaseRow;
import org.candour.casework.store.actions.ActionFilter;
import org.candour.casework.store.actions.ActionItem;
import org.candour.casework.store.actions.ActionsFor;
import org.candour.engine.Engine;
import org.candour.engine.access.Standing;
import org.candour.engine.access.Visibility;
import org.candour.engine.actions.ActionPlan;
import org.candour.engine.involved.ActionOwners;
import org.candour.engine.ruling.Authority;

/**
 * Which actions somebody may see: those in their view of a case, and of any other case those that
 * are theirs to do. Nothing else of that case comes with them.
 */
public record ActionDoor(Request request) {

  /**
   * The actions of a case that are visible to the user.
   *
   * @param whole whether the user can also access the case
   * @param plan the visible recommendations and actions; it has no recommendations without case
   *     access
   */
  public record Seen(CaseRow row, PartnershipData.Loaded loaded, boolean whole, ActionPlan plan) {}

  /** Returns the visible actions of a case, or empty if there are none for the user. */
  public Optional<Seen> open(CaseRow row) {
    Optional<Request.Opened> opened = request.open(row).filter(its -> its.undeclared().isEmpty());
    PartnershipData.Loaded loaded = request.data().caseFile(row, request.now());
    Visibility visibility =
        Engine.visibility(loaded.caseFile(), loaded.assessment(), request.person());
    if (opened.isPresent()) {
      return Optional.of(
          new Seen(row, loaded, true, visibility.of(loaded.assessment()).assessment().plan()));
    }
    ActionPlan own = visibility.ownActions();
    return own.isEmpty() ? Optional.empty() : Optional.of(new Seen(row, loaded, false, own));
  }

  private Authority authority() {
    return Authority.at(request.now(), request.data().history(), request.data().appointments());
  }

  /** The same across all cases. The projection finds the candidates; each case's view decides. */
  public List<ActionItem> list(ActionFilter filter) {
    List<ActionItem> candidates =
        request.tx().actions().list(request.partnership(), lists(), filter);
    if (request.caller().runs()) {
      return candidates;
    }
    Map<String, ActionPlan> plans = new HashMap<>();
    return candidates.stream()
        .filter(
            item ->
                plans
                    .computeIfAbsent(item.row().caseId(), this::plan)
                    .action(item.row().action())
                    .isPresent())
        .toList();
  }

  private ActionPlan plan(String caseId) {
    return request
        .tx()
        .cases()
        .byId(request.partnership(), caseId)
        .flatMap(this::open)
        .map(Seen::plan)
        .orElseGet(ActionPlan::none);
  }

  private ActionsFor lists() {
    Authority authority = authority();
    ActionOwners owners = new ActionOwners(authority, Set.of());
    Set<String> agencies =
        request.caller().agencies().stream()
            .filter(agency -> authority.speaksFor(request.person(), agency))
            .collect(Collectors.toSet());
    Standing standing =
        Engine.standing(
            request.data().history(),
            request.data().appointments(),
            request.person(),
            request.now());
    return new ActionsFor(
        standing.person(),
        standing.everyCase().isPresent(),
        standing.parties(),
        standing.day(),
        agencies,
        agencies.stream()
            .filter(agency -> owners.answers(request.person(), agency))
            .collect(Collectors.toSet()));
  }
}
