package org.candour.application.work.worklist;

import java.time.LocalDate;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.candour.application.common.request.RequestContext;
import org.candour.application.work.search.SearchRepository;
import org.candour.domain.criteria.CaseSubject;

/**
 * Selects the cases in which a relative may have a name or date of birth. It reads the stored
 * values, so there is no second copy of the names for erasure to reach.
 */
record RelativeSearch(RequestContext request) {
  private static final int MIN_TERM_LENGTH = 2;

  /** Returns the ids of the cases that hold all the terms of any one of these names or dates. */
  Set<String> candidates(List<String> namesOrDates) {
    List<List<String>> groups =
        namesOrDates.stream()
            .map(RelativeSearch::terms)
            .filter(terms -> !terms.isEmpty())
            .distinct()
            .toList();
    return request
        .repository(SearchRepository.class)
        .casesWithShortValue(request.partnership(), groups);
  }

  /** Returns what to look for to find a person. Middle names are often left out. */
  static Stream<String> cluesTo(CaseSubject person) {
    Stream<String> names =
        person.names().stream()
            .map(name -> name.split("\\s+", -1))
            .filter(parts -> parts.length > 1)
            .map(parts -> parts[0] + " " + parts[parts.length - 1]);
    return Stream.concat(
        names, person.born().flatMap(BirthDateQuery::date).map(LocalDate::toString).stream());
  }

  private static List<String> terms(String text) {
    return Arrays.stream(text.replaceAll("['’]", "").split("[^\\p{L}\\p{M}\\p{N}-]+"))
        .flatMap(
            term -> Stream.of(term.matches("[0-9-]+") ? new String[] {term} : term.split("-", -1)))
        .filter(term -> term.length() >= MIN_TERM_LENGTH)
        .toList();
  }
}
