package org.candour.application.common.disclosure;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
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
import org.candour.application.common.identifiers.IdentifierKind;
import org.candour.application.common.identifiers.IdentifierSearch;
import org.candour.application.common.identifiers.IndexedText;
import org.candour.application.common.referral.ReferralAccess;
import org.candour.application.common.referral.UnacceptedReferral;
import org.candour.application.common.request.LoadedCase;
import org.candour.application.common.request.RequestContext;
import org.candour.application.common.store.CaseRow;
import org.candour.application.common.store.referral.PublicReferralRepository;
import org.candour.application.common.store.referral.PublicReferralRow;
import org.candour.domain.criteria.Facts;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.AccessEngine;
import org.candour.engine.access.VisibleCase;
import org.candour.engine.protections.RestrictedWords;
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
  private final Prepared prepared;

  /** Whether the rows of other cases may have been read in an earlier transaction. */
  private final boolean sharesSearches;

  /**
   * The searches for the details of every case and referral, which are built on first use. They are
   * kept, because one request may check many texts, even in several transactions.
   */
  public static final class Prepared {
    private final Map<SearchScope.Others, OtherCases> otherCases =
        new EnumMap<>(SearchScope.Others.class);
    private final Map<SearchScope.Others, Map<String, Function<IndexedText, List<Hit>>>> referrals =
        new EnumMap<>(SearchScope.Others.class);
    private @Nullable Map<CaseRow, CaseIdentifiers> everyCase;
    private @Nullable Map<String, CaseIdentifiers> everyReferral;
  }

  /**
   * What was found in one text.
   *
   * @param shown the matches that the person is told of, in order
   * @param closed the other matches, by case id or referral's reference, which must not affect what
   *     the person sees
   * @param restricted whether it quotes a restricted answer of its own case, or gives an unsafe
   *     address that the person can read there. No reason allows either
   * @param hiding the ids of the cases that hide a house, postcode or street which it gives, and
   *     which the person can read there
   * @param closedPlace whether it gives such a place that the person cannot read
   */
  public record Matches(
      List<Hit> shown,
      Map<String, List<Hit>> closed,
      boolean restricted,
      List<String> hiding,
      boolean closedPlace) {
    private static final Matches NONE = new Matches(List.of(), Map.of(), false, List.of(), false);

    public boolean isEmpty() {
      return shown.isEmpty() && closed.isEmpty();
    }
  }

  /** The search for one case's details, and the same for those that the person can read. */
  private record Search(
      String id,
      Instant since,
      Function<IndexedText, List<Hit>> all,
      Function<IndexedText, List<Hit>> readable,
      RestrictedWords places,
      RestrictedWords readablePlaces) {}

  public DisclosureCheck(RequestContext request) {
    this(request, request.person());
  }

  /** Creates the check as another person would see it. */
  public DisclosureCheck(RequestContext request, PersonId person) {
    this(request, person, new Prepared(), false);
  }

  /** Creates one of the checks of a request that has a transaction for each. */
  public DisclosureCheck(RequestContext request, Prepared shared) {
    this(request, request.person(), shared, true);
  }

  private DisclosureCheck(
      RequestContext request, PersonId person, Prepared prepared, boolean sharesSearches) {
    this.sharesSearches = sharesSearches;
    this.prepared = prepared;
    this.request = request;
    this.person = person;
  }

  public Matches search(String text, SearchScope scope) {
    return search(List.of(text), scope).get(0);
  }

  /** Returns the matches in each text. */
  public List<Matches> search(List<String> texts, SearchScope scope) {
    return search(texts, scope, text -> Instant.MAX);
  }

  /**
   * Returns the matches in texts that are already shared. Anyone can send a referral, so one that
   * came later does not count until it is accepted.
   */
  public List<Matches> search(
      List<String> texts, SearchScope scope, Function<String, Instant> sharedAt) {
    List<Matches> found = searchAll(texts, scope, sharedAt);
    if (found.stream().allMatch(matches -> matches.isEmpty() && !matches.restricted())) {
      return found;
    }
    List<String> rest =
        OwnLetterhead.of(request)
            .map(letterhead -> texts.stream().map(letterhead::blankIn).toList())
            .orElse(texts);
    return rest.equals(texts)
        ? found
        : searchAll(rest, scope, text -> sharedAt.apply(texts.get(rest.indexOf(text))));
  }

  private List<Matches> searchAll(
      List<String> texts, SearchScope scope, Function<String, Instant> sharedAt) {
    IndexedText whole = new IndexedText(String.join("\n", texts));
    List<Search> searches = new ArrayList<>();
    for (Map<CaseRow, CaseIdentifiers> cases : List.of(scope.own(), scope.linked())) {
      cases.forEach(
          (row, details) ->
              searchOf(row, details, anyPart(details), DisclosureCheck::anyPart, whole)
                  .ifPresent(searches::add));
    }
    if (scope.others() != SearchScope.Others.NONE) {
      searches.addAll(caseSearches(scope, whole));
      searches.addAll(referralSearches(scope, whole));
    }
    if (searches.isEmpty() && !scope.hasAddedOrRestrictedDetails()) {
      // Nothing is left to seek, so the texts need not be indexed again one by one.
      return Collections.nCopies(texts.size(), Matches.NONE);
    }
    Function<IndexedText, List<Hit>> added = anyPart(scope.added());
    return texts.stream()
        .map(
            text ->
                matches(
                    texts.size() == 1 ? whole : new IndexedText(text),
                    scope,
                    added,
                    searches.stream()
                        .filter(search -> !search.since().isAfter(sharedAt.apply(text)))
                        .toList()))
        .toList();
  }

  /**
   * Empty if the text has none of the details, which saves working out what the person can read.
   *
   * @param all what the method gives for all the details
   */
  private Optional<Search> searchOf(
      CaseRow row,
      CaseIdentifiers details,
      Function<IndexedText, List<Hit>> all,
      Function<CaseIdentifiers, Function<IndexedText, List<Hit>>> method,
      IndexedText text) {
    if (all.apply(text).isEmpty()) {
      return Optional.empty();
    }
    CaseIdentifiers known = details.within(readable(row));
    return Optional.of(
        new Search(
            row.id(),
            Instant.MIN,
            all,
            method.apply(known),
            details.restricted().placesAcrossCases(),
            known.restricted().placesAcrossCases()));
  }

  private static Function<IndexedText, List<Hit>> anyPart(CaseIdentifiers details) {
    return withQuotations(new IdentifierSearch(details)::inSharedText, details.restricted());
  }

  private static Function<IndexedText, List<Hit>> distinctive(CaseIdentifiers details) {
    return distinctive(new DistinctiveSearch(details), details.restricted());
  }

  private static Function<IndexedText, List<Hit>> distinctive(
      DistinctiveSearch search, RestrictedWords restricted) {
    return withQuotations(search::in, restricted.acrossCases());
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
          .forEach(hit -> closed.computeIfAbsent(search.id(), id -> new ArrayList<>()).add(hit));
    }
    boolean restricted =
        Stream.concat(Stream.of(scope.added()), scope.own().values().stream())
            .anyMatch(details -> isRefused(text, details.restricted(), shown));
    List<String> hiding =
        searches.stream()
            .filter(search -> !text.quotationsOf(search.readablePlaces()).isEmpty())
            .map(Search::id)
            .toList();
    boolean closedPlace =
        searches.stream()
            .flatMap(search -> text.quotationsOf(search.places()).stream())
            .anyMatch(place -> shown.stream().noneMatch(seen -> seen.covers(place)));
    return new Matches(Hit.withoutOverlaps(shown), closed, restricted, hiding, closedPlace);
  }

  /** An address can be guessed, so refusing it to someone who cannot read it would confirm it. */
  private static boolean isRefused(IndexedText text, RestrictedWords restricted, List<Hit> shown) {
    return !text.quotationsOf(restricted.withoutAddresses()).isEmpty()
        || text.quotationsOf(restricted.onlyAddresses().distinctive()).stream()
            .anyMatch(
                address ->
                    shown.stream()
                        .anyMatch(
                            hit -> hit.kind() == IdentifierKind.RESTRICTED && hit.covers(address)));
  }

  private List<Search> caseSearches(SearchScope scope, IndexedText text) {
    List<Search> searches = new ArrayList<>();
    for (OtherCases.Case other :
        prepared
            .otherCases
            .computeIfAbsent(scope.others(), unread -> new OtherCases(everyCase(), scope))
            .candidates(text)) {
      CaseRow row = other.row();
      CaseIdentifiers details = other.details();
      if (scope.own().keySet().stream().anyMatch(own -> own.id().equals(row.id()))) {
        details = details.restricting(RestrictedWords.NONE);
      }
      if (!scope.exempt().contains(row.id())) {
        searchOf(
                row,
                details,
                distinctive(other.search(), details.restricted()),
                DisclosureCheck::distinctive,
                text)
            .ifPresent(searches::add);
      }
    }
    return searches;
  }

  private Map<CaseRow, CaseIdentifiers> everyCase() {
    if (prepared.everyCase == null) {
      prepared.everyCase = request.data().cases().allIdentifiers();
    }
    return prepared.everyCase;
  }

  private CaseIdentifiers readable(CaseRow row) {
    return readable.computeIfAbsent(
        row.id(),
        id -> {
          LoadedCase loaded = sharesSearches ? request.load(id) : request.load(row);
          if (!AccessEngine.checkAccess(loaded.caseFile(), loaded.assessment(), person).open()) {
            return CaseIdentifiers.none();
          }
          VisibleCase visible =
              AccessEngine.visibleTo(loaded.caseFile(), loaded.assessment(), person);
          // A copy, because a part of a journal has the restricted words of the whole.
          CaseIdentifiers known =
              request.data().cases().identifiersIn(row, List.copyOf(visible.journal()));
          for (Facts subject : visible.assessment().facts().bySubject().values()) {
            known = known.with(subject);
          }
          return known;
        });
  }

  /** A person reads all of a referral or none of it. */
  private List<Search> referralSearches(SearchScope scope, IndexedText text) {
    var access = ReferralAccess.of(request);
    List<Search> searches = new ArrayList<>();
    prepared
        .referrals
        .computeIfAbsent(scope.others(), unread -> searchesOfReferrals(scope))
        .forEach(
            (reference, all) -> {
              if (!all.apply(text).isEmpty()) {
                referral(reference)
                    .map(
                        row ->
                            new Search(
                                reference,
                                row.received(),
                                all,
                                access.readsAnswers(row, person) ? all : any -> List.of(),
                                RestrictedWords.NONE,
                                RestrictedWords.NONE))
                    .ifPresent(searches::add);
              }
            });
    return searches;
  }

  private Map<String, Function<IndexedText, List<Hit>>> searchesOfReferrals(SearchScope scope) {
    if (prepared.everyReferral == null) {
      prepared.everyReferral = request.data().cases().referralIdentifiers(this::entriesOf);
    }
    Map<String, Function<IndexedText, List<Hit>>> searches = new TreeMap<>();
    prepared.everyReferral.forEach(
        (reference, details) ->
            searches.put(reference, distinctive(scope.soughtIn(reference, details))));
    return searches;
  }

  private List<JournalEntry> entriesOf(String reference) {
    return referral(reference)
        .flatMap(row -> UnacceptedReferral.of(request, row))
        .<List<JournalEntry>>map(referral -> referral.caseFile().journal())
        .orElse(List.of());
  }

  private Optional<PublicReferralRow> referral(String reference) {
    return request
        .repository(PublicReferralRepository.class)
        .find(request.partnership(), reference);
  }
}
