package org.candour.application.records.subjectaccess;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.application.common.identifiers.CaseIdentifiers;
import org.candour.application.common.identifiers.DistinctiveSearch;
import org.candour.application.common.identifiers.IndexedText;
import org.candour.application.common.request.RequestContext;
import org.candour.application.work.search.SearchCandidates;
import org.candour.domain.criteria.SearchNormaliser;

/**
 * Whom a request is about, as far as all the records show.
 *
 * @param details what singles them out in the cases that record them, such as a former name
 * @param search finds those details. It is built once, because it is run on every stored text
 * @param colleagues the words of the full names of the partnership's people
 */
record Requester(
    PersonQuery query,
    CaseIdentifiers details,
    DistinctiveSearch search,
    List<List<String>> colleagues) {

  /**
   * Looks the person up in the cases that the user can open.
   *
   * @param chosen who the user says that they are, by record
   */
  static Requester find(RequestContext request, PersonQuery query, Map<RecordId, String> chosen) {
    CaseIdentifiers details = CaseIdentifiers.none();
    request
        .data()
        .cases()
        .allIdentifiers()
        .forEach(
            (row, recorded) -> {
              Optional<String> id =
                  Optional.ofNullable(
                      chosen.get(new RecordId(RecordId.Kind.CASE, row.reference())));
              if (id.isPresent() || recorded.names().stream().anyMatch(query::isFullName)) {
                new SearchCandidates(request)
                    .view(row)
                    .map(view -> new RecordLoader(request).ofCase(view, List.of()))
                    .ifPresent(held -> PeopleInRecord.of(held, query, id).addUnsharedTo(details));
              }
            });
    return new Requester(
        query,
        details,
        new DistinctiveSearch(details),
        request.data().names().values().stream()
            .map(SearchNormaliser::terms)
            .filter(name -> name.size() > 1)
            .toList());
  }

  /** Whether a text from anywhere has what was typed, or a detail that singles them out. */
  boolean isSingledOutIn(String text) {
    return query.matches(text)
        || (!details.names().isEmpty() && !search.in(new IndexedText(text)).isEmpty());
  }

  /** Returns the search of one record, in which the user may have said who they are. */
  Mentions in(HeldRecord held, Optional<String> chosen) {
    return new Mentions(this, PeopleInRecord.of(held, query, chosen));
  }
}
