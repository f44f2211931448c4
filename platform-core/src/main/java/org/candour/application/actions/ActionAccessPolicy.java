package org.candour.application.actions;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.candour.application.request.PartnershipData;
import org.candour.application.request.RequestContext;
import org.candour.application.store.CaseRow;
import org.candour.application.store.actions.ActionAccessScope;
import org.candour.application.store.actions.ActionFilter;
import org.candour.application.store.actions.ActionItem;
import org.candour.application.store.actions.ActionRepository;
import org.candour.engine.Engine;
import org.candour.engine.access.AccessProfile;
import org.candour.engine.access.CaseVisibilityFilter;
import org.candour.engine.actions.ActionOwners;
import org.candour.engine.assessment.ActionPlan;
import org.candour.engine.validation.Authority;

/**
 * Decides which actions a user may see: those in their view of a case and, for a case that they
 * cannot open, only those that they own.
 */
public record ActionAccessPolicy(RequestContext request) {

  /**
   * The actions of a case that are visible to the user.
   *
   * @param whole whether the user can also access the case
   * @param plan the visible recommendations and actions; it has no recommendations without case
   *     access
   */
  public record VisibleActions(
      CaseRow row, PartnershipData.Loaded loaded, boolean whole, ActionPlan plan) {}

  /** Returns the visible actions of a case, or empty if there are none for the user. */
  public Optional<VisibleActions> visibleIn(CaseRow row) {
    Optional<RequestContext.OpenedCase> opened =
        request.open(row).filter(openedCase -> openedCase.undeclared().isEmpty());
    PartnershipData.Loaded loaded = request.data().caseFile(row, request.now());
    CaseVisibilityFilter visibility =
        Engine.visibility(loaded.caseFile(), loaded.assessment(), request.person());
    if (opened.isPresent()) {
      return Optional.of(
          new VisibleActions(
              row, loaded, true, visibility.of(loaded.assessment()).assessment().plan()));
    }
    ActionPlan own = visibility.ownActions();
    return own.isEmpty()
        ? Optional.empty()
        : Optional.of(new VisibleActions(row, loaded, false, own));
  }

  private Authority authority() {
    return Authority.at(request.now(), request.data().history(), request.data().appointments());
  }

  /** The same across all cases. The projection finds the candidates; each case's view decides. */
  public List<ActionItem> list(ActionFilter filter) {
    List<ActionItem> candidates =
        request
            .tx()
            .repository(ActionRepository.class)
            .list(request.partnership(), scope(), filter);
    if (request.caller().inBusinessUnit()) {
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
        .flatMap(this::visibleIn)
        .map(VisibleActions::plan)
        .orElseGet(ActionPlan::none);
  }

  private ActionAccessScope scope() {
    Authority authority = authority();
    ActionOwners owners = new ActionOwners(authority, Set.of());
    Set<String> agencies =
        request.caller().agencies().stream()
            .filter(agency -> authority.represents(request.person(), agency))
            .collect(Collectors.toSet());
    AccessProfile profile = request.accessProfile();
    return new ActionAccessScope(
        profile.person(),
        profile.everyCase().isPresent(),
        profile.parties(),
        profile.day(),
        agencies,
        agencies.stream()
            .filter(agency -> owners.isDefaultOwner(request.person(), agency))
            .collect(Collectors.toSet()));
  }
}
