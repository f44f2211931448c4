package org.candour.application.reviews.actions;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.candour.application.common.request.CaseListings;
import org.candour.application.common.request.RequestContext;
import org.candour.application.common.request.StoredCase;
import org.candour.application.common.store.CaseRow;
import org.candour.application.common.store.actions.ActionAccessScope;
import org.candour.application.common.store.actions.ActionFilter;
import org.candour.application.common.store.actions.ActionItem;
import org.candour.application.common.store.actions.ActionRepository;
import org.candour.application.common.store.actions.ActionRow;
import org.candour.application.reviews.actions.ActionAccessPolicy.VisibleActions;
import org.candour.domain.journal.ActionPlanEvent.Recommended;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.pathway.ReviewType;
import org.candour.engine.access.NameSnapshot;
import org.candour.engine.actions.CaseActions;
import org.candour.engine.assessment.ActionPlan;
import org.candour.engine.assessment.ActionStatus;
import org.candour.engine.validation.Journal;

/**
 * Applies the rules of {@link ActionAccessPolicy} to the actions in a list without assessing their
 * cases. The cases' listings say who sees an action, and its text comes from the few entries that
 * describe it. Where a listing cannot be sure, or a protection covers one of those entries, the
 * policy is asked.
 */
final class ListedActions {
  /** How many of a user's own actions are tried, in case a conflict or a blind step hides some. */
  private static final int SAMPLE = 5;

  private final RequestContext request;
  private final ActionAccessScope scope;
  private final Map<String, CaseListings.Listed> listings = new HashMap<>();
  private final Map<String, Optional<VisibleActions>> assessed = new HashMap<>();

  ListedActions(RequestContext request, ActionAccessScope scope) {
    this.request = request;
    this.scope = scope;
  }

  /** Lists the actions that the caller may see, soonest first. */
  List<ActionItem> matching(ActionFilter filter) {
    if (request.caller().inBusinessUnit()) {
      return repository().list(request.partnership(), scope, filter);
    }
    // Open actions are few, and their cases' listings cost less to check than their parties.
    if (filter.states().stream().allMatch(ActionStatus.State::isOutstanding)) {
      List<ActionItem> all = repository().list(request.partnership(), scope.inEveryCase(), filter);
      if (all.size() < ActionRepository.MOST) {
        return visible(all);
      }
    }
    return visible(repository().list(request.partnership(), scope, filter));
  }

  /** Lists those of these actions that the caller may see. */
  List<ActionItem> withKeys(List<ActionRepository.Key> keys) {
    return visible(repository().withKeys(request.partnership(), scope, keys));
  }

  /** Whether the caller has had an action of their own, or can see one that is not closed. */
  boolean any() {
    return !visible(repository().owned(request.partnership(), scope, SAMPLE)).isEmpty()
        || !matching(ActionFilter.all().in(ActionStatus.State::isOutstanding)).isEmpty();
  }

  private ActionRepository repository() {
    return request.repository(ActionRepository.class);
  }

  private List<ActionItem> visible(List<ActionItem> items) {
    load(items);
    return items.stream().filter(item -> isVisible(item.row())).toList();
  }

  /** Returns these actions, as far as the caller may see them, by case id. */
  Map<String, VisibleActions> read(List<ActionItem> items) {
    Map<String, VisibleActions> cases = new HashMap<>();
    Map<String, List<ActionRow.Source>> sources = new HashMap<>();
    List<ActionItem> visible = visible(items);
    Map<String, Map<String, String>> names = new HashMap<>();
    List<CaseRow> unnamed = new ArrayList<>();
    visible.stream()
        .map(ActionItem::row)
        .filter(action -> !assessed.containsKey(action.caseId()))
        .collect(Collectors.groupingBy(ActionRow::caseId))
        .forEach(
            (id, actions) ->
                reviewNames(listed(id), actions)
                    .ifPresentOrElse(
                        found -> names.put(id, found), () -> unnamed.add(listed(id).row())));
    assess(unnamed);
    for (ActionItem item : visible) {
      String id = item.row().caseId();
      if (assessed.containsKey(id)) {
        assessed.get(id).ifPresent(seen -> cases.put(id, seen));
      } else {
        sources
            .computeIfAbsent(id, none -> new ArrayList<>())
            .add(item.row().source().orElseThrow());
      }
    }
    Map<String, Set<Long>> sequences = new HashMap<>();
    sources.forEach(
        (id, all) ->
            sequences.put(
                id,
                all.stream()
                    .flatMap(source -> source.entries().stream())
                    .collect(Collectors.toSet())));
    request
        .excerpts()
        .read(sequences)
        .forEach(
            (id, entries) ->
                cases.put(
                    id, fromExcerpt(listed(id), entries, items, names.getOrDefault(id, Map.of()))));
    return cases;
  }

  /** Names the reviews of a case's actions by id, unless only the journal can tell. */
  private Optional<Map<String, String>> reviewNames(
      CaseListings.Listed listed, List<ActionRow> actions) {
    Set<String> owned =
        actions.stream().filter(scope::owns).map(ActionRow::action).collect(Collectors.toSet());
    Set<String> reviews =
        actions.stream()
            .map(action -> action.source().orElseThrow().review())
            .collect(Collectors.toSet());
    Map<String, String> names = new HashMap<>();
    for (NameSnapshot review : listed.listing().names()) {
      if (reviews.contains(review.review())) {
        Optional<String> name = request.listings().nameOf(listed, review, owned);
        if (name.isEmpty()) {
          return Optional.empty();
        }
        names.put(review.review(), name.get());
      }
    }
    return Optional.of(names);
  }

  private void load(List<ActionItem> items) {
    listings.putAll(
        request
            .listings()
            .of(
                items.stream()
                    .map(item -> item.row().caseId())
                    .filter(id -> !listings.containsKey(id))
                    .toList()));
    List<CaseRow> unsure =
        items.stream()
            .map(ActionItem::row)
            .filter(action -> !assessed.containsKey(action.caseId()) && !isSure(action))
            .map(action -> listed(action.caseId()).row())
            .distinct()
            .toList();
    assess(unsure);
  }

  private void assess(List<CaseRow> unsure) {
    List<StoredCase> cases = request.data().cases().inBatches(unsure);
    for (int i = 0; i < unsure.size(); i++) {
      StoredCase stored = cases.get(i);
      assessed.put(
          unsure.get(i).id(),
          new ActionAccessPolicy(request)
              .visibleIn(unsure.get(i), stored.caseFile(), stored.assessment(request.now())));
    }
  }

  /** No step is blind to the business unit. */
  private boolean isSure(ActionRow action) {
    CaseListings.Listed listed = listed(action.caseId());
    if (!listed.projected() || action.source().isEmpty()) {
      return false;
    }
    return request.caller().inBusinessUnit()
        || (seesCase(listed)
            ? listed.access().isSureOfPlan(request.accessProfile(), scope.agencies())
            : !listed.access().blind());
  }

  private boolean isVisible(ActionRow action) {
    Optional<VisibleActions> fromJournal = assessed.get(action.caseId());
    if (fromJournal != null) {
      return fromJournal.flatMap(seen -> seen.plan().action(action.action())).isPresent();
    }
    CaseListings.Listed listed = listed(action.caseId());
    return seesCase(listed)
        ? scope.agencies().contains(action.agency())
            || showsPlan(listed, action.source().orElseThrow().review())
        : scope.owns(action) && !listed.access().excludes(request.person());
  }

  private boolean seesCase(CaseListings.Listed listed) {
    return request.listings().opens(listed) && !request.listings().awaitsDeclaration(listed);
  }

  private boolean showsPlan(CaseListings.Listed listed, String review) {
    return listed.access().showsPlan(request.accessProfile(), scope.agencies(), review);
  }

  private VisibleActions fromExcerpt(
      CaseListings.Listed listed,
      List<JournalEntry> entries,
      List<ActionItem> items,
      Map<String, String> names) {
    boolean whole = seesCase(listed);
    List<JournalEntry> shown =
        entries.stream()
            .filter(
                entry ->
                    !(whole && entry.event() instanceof Recommended made)
                        || showsPlan(listed, made.review())
                        || entry.metadata().by().person().equals(request.person()))
            .toList();
    ActionPlan plan = ActionPlan.of(Journal.of(shown).known());
    Map<String, ReviewType> types = new HashMap<>();
    items.stream()
        .map(ActionItem::row)
        .filter(action -> action.caseId().equals(listed.row().id()))
        .forEach(
            action ->
                typeOf(action)
                    .ifPresent(type -> types.put(action.source().orElseThrow().review(), type)));
    return new VisibleActions(
        listed.row(),
        Journal.of(entries),
        whole,
        new CaseActions(whole ? plan : new ActionPlan(List.of(), plan.actions()), types, names));
  }

  private Optional<ReviewType> typeOf(ActionRow action) {
    ActionRow.Source source = action.source().orElseThrow();
    return request
        .data()
        .history()
        .version(source.framework())
        .flatMap(
            framework ->
                source.review().equals(ReviewType.OF_CASE)
                    ? framework.ofCase()
                    : framework.pathway(action.type()));
  }

  private CaseListings.Listed listed(String caseId) {
    return Objects.requireNonNull(listings.get(caseId));
  }
}
