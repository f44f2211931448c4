package org.candour.application.common.disclosure;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import org.candour.application.common.identifiers.CaseIdentifiers;
import org.candour.application.common.identifiers.DistinctiveSearch;
import org.candour.application.common.identifiers.Hit;
import org.candour.application.common.identifiers.IdentifierSearch;
import org.candour.application.common.identifiers.IndexedText;
import org.candour.application.common.request.LoadedCase;
import org.candour.application.common.request.RequestContext;
import org.candour.application.common.store.CaseRow;
import org.candour.domain.criteria.Facts;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.Engine;
import org.candour.engine.access.VisibleCase;
import org.jspecify.annotations.Nullable;

/**
 * The one search that text passes before it reaches people beyond a case's readers.
 *
 * <p>What it shows a person depends only on the details that they can read, so it cannot be used to
 * try names. Any other match is for the business unit.
 */
public final class DisclosureCheck {
  private final RequestContext request;
  private final PersonId person;
  private final Map<String, CaseIdentifiers> readable = new HashMap<>();
  private @Nullable Map<CaseRow, CaseIdentifiers> everyCase;

  /**
   * What was found in one text.
   *
   * @param shown the matches that the person is told of, in order
   * @param closed the other matches, by case id, which must not affect what the person sees
   */
  public record Matches(List<Hit> shown, Map<String, List<Hit>> closed) {
    public boolean isEmpty() {
      return shown.isEmpty() && closed.isEmpty();
    }
  }

  /** The search for one case's details, and the same for those that the person can read. */
  private record Search(
      CaseRow row,
      Function<IndexedText, List<Hit>> all,
      Function<IndexedText, List<Hit>> readable) {}

  public DisclosureCheck(RequestContext request) {
    this(request, request.person());
  }

  /** Creates the check as another person would see it. */
  public DisclosureCheck(RequestContext request, PersonId person) {
    this.request = request;
    this.person = person;
  }

  public Matches search(String text, SearchScope scope) {
    return search(List.of(text), scope).get(0);
  }

  /** Returns the matches in each text. */
  public List<Matches> search(List<String> texts, SearchScope scope) {
    IndexedText whole = new IndexedText(String.join("\n", texts));
    List<Search> searches = new ArrayList<>();
    scope
        .own()
        .forEach(
            (row, details) -> {
              IdentifierSearch all = new IdentifierSearch(details);
              if (!all.in(whole).isEmpty()) {
                searches.add(
                    new Search(
                        row, all::in, new IdentifierSearch(details.within(readable(row)))::in));
              }
            });
    others(scope)
        .forEach(
            (row, every) -> {
              CaseIdentifiers details =
                  scope.others() == SearchScope.Others.PEOPLE
                      ? every.ofPeople(row.reference())
                      : every;
              DistinctiveSearch all = new DistinctiveSearch(details);
              if (!scope.exempt().contains(row.id()) && !all.in(whole).isEmpty()) {
                searches.add(
                    new Search(
                        row, all::in, new DistinctiveSearch(details.within(readable(row)))::in));
              }
            });
    IdentifierSearch added = new IdentifierSearch(scope.added());
    return texts.stream()
        .map(text -> matches(texts.size() == 1 ? whole : new IndexedText(text), added, searches))
        .toList();
  }

  private static Matches matches(IndexedText text, IdentifierSearch added, List<Search> searches) {
    List<Hit> shown = new ArrayList<>(added.in(text));
    searches.forEach(search -> shown.addAll(search.readable().apply(text)));
    Map<String, List<Hit>> closed = new TreeMap<>();
    for (Search search : searches) {
      search.all().apply(text).stream()
          .filter(hit -> shown.stream().noneMatch(seen -> seen.covers(hit)))
          .forEach(
              hit -> closed.computeIfAbsent(search.row().id(), id -> new ArrayList<>()).add(hit));
    }
    return new Matches(Hit.withoutOverlaps(shown), closed);
  }

  private Map<CaseRow, CaseIdentifiers> others(SearchScope scope) {
    if (scope.others() == SearchScope.Others.NONE) {
      return Map.of();
    }
    if (everyCase == null) {
      everyCase = request.data().cases().allIdentifiers();
    }
    return everyCase;
  }

  private CaseIdentifiers readable(CaseRow row) {
    return readable.computeIfAbsent(
        row.id(),
        id -> {
          LoadedCase loaded = request.data().cases().load(row, request.now());
          if (!Engine.checkAccess(loaded.caseFile(), loaded.assessment(), person).open()) {
            return CaseIdentifiers.none();
          }
          VisibleCase visible = Engine.visibleTo(loaded.caseFile(), loaded.assessment(), person);
          CaseIdentifiers known = request.data().cases().identifiersIn(row, visible.journal());
          for (Facts subject : visible.assessment().facts().bySubject().values()) {
            known = known.with(subject);
          }
          return known;
        });
  }
}
