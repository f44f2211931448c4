package org.candour.application.common.disclosure;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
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
import org.candour.engine.assessment.RestrictedWords;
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
   * @param restricted whether it quotes a restricted answer of its own case, which no reason allows
   */
  public record Matches(List<Hit> shown, Map<String, List<Hit>> closed, boolean restricted) {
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
    for (Map<CaseRow, CaseIdentifiers> cases : List.of(scope.own(), scope.linked())) {
      cases.forEach(
          (row, details) ->
              searchOf(row, details, DisclosureCheck::anyPart, whole).ifPresent(searches::add));
    }
    others(scope)
        .forEach(
            (row, every) -> {
              CaseIdentifiers details =
                  scope.others() == SearchScope.Others.PEOPLE
                      ? every.ofPeople(row.reference())
                      : every;
              if (scope.own().keySet().stream().anyMatch(own -> own.id().equals(row.id()))) {
                details = details.restricting(RestrictedWords.NONE);
              }
              if (!scope.exempt().contains(row.id())) {
                searchOf(row, details, DisclosureCheck::distinctive, whole)
                    .ifPresent(searches::add);
              }
            });
    Function<IndexedText, List<Hit>> added = anyPart(scope.added());
    return texts.stream()
        .map(
            text ->
                matches(texts.size() == 1 ? whole : new IndexedText(text), scope, added, searches))
        .toList();
  }

  /**
   * Empty if the text has none of the details, which saves working out what the person can read.
   */
  private Optional<Search> searchOf(
      CaseRow row,
      CaseIdentifiers details,
      Function<CaseIdentifiers, Function<IndexedText, List<Hit>>> method,
      IndexedText text) {
    Function<IndexedText, List<Hit>> all = method.apply(details);
    return all.apply(text).isEmpty()
        ? Optional.empty()
        : Optional.of(new Search(row, all, method.apply(details.within(readable(row)))));
  }

  private static Function<IndexedText, List<Hit>> anyPart(CaseIdentifiers details) {
    return withQuotations(new IdentifierSearch(details)::in, details.restricted());
  }

  private static Function<IndexedText, List<Hit>> distinctive(CaseIdentifiers details) {
    return withQuotations(new DistinctiveSearch(details)::in, details.restricted().distinctive());
  }

  private static Function<IndexedText, List<Hit>> withQuotations(
      Function<IndexedText, List<Hit>> search, RestrictedWords restricted) {
    return text ->
        Stream.concat(search.apply(text).stream(), text.quotationsOf(restricted).stream()).toList();
  }

  private static Matches matches(
      IndexedText text,
      SearchScope scope,
      Function<IndexedText, List<Hit>> added,
      List<Search> searches) {
    List<Hit> shown = new ArrayList<>(added.apply(text));
    searches.forEach(search -> shown.addAll(search.readable().apply(text)));
    Map<String, List<Hit>> closed = new TreeMap<>();
    for (Search search : searches) {
      search.all().apply(text).stream()
          .filter(hit -> shown.stream().noneMatch(seen -> seen.covers(hit)))
          .forEach(
              hit -> closed.computeIfAbsent(search.row().id(), id -> new ArrayList<>()).add(hit));
    }
    boolean restricted =
        Stream.concat(Stream.of(scope.added()), scope.own().values().stream())
            .anyMatch(details -> !text.quotationsOf(details.restricted()).isEmpty());
    return new Matches(Hit.withoutOverlaps(shown), closed, restricted);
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
