package org.candour.application.work.worklist;

import java.time.LocalDate;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.candour.application.common.words.Clues;
import org.candour.application.common.words.StoredTextMatch;
import org.candour.domain.criteria.CaseSubject;

/** Selects the cases in which a relative may have a name or date of birth. */
record RelativeSearch(Clues clues, StoredTextMatch match) {
  private static final int MIN_TERM_LENGTH = 2;

  /** Looks for all the terms of any one of these names or dates. */
  static RelativeSearch of(List<String> namesOrDates) {
    List<List<String>> groups = groups(namesOrDates.stream());
    return new RelativeSearch(Clues.toDetails(groups), StoredTextMatch.inShortValue(groups));
  }

  /** Looks for any of these people. */
  static RelativeSearch forPeople(List<CaseSubject> people) {
    List<List<String>> groups = groups(people.stream().flatMap(RelativeSearch::cluesTo));
    // "Maria de Silva" may be recorded as "Maria Desilva", in which no word begins with "Silva".
    Stream<List<String>> wholeNames =
        people.stream()
            .flatMap(person -> person.names().stream())
            .filter(name -> name.split("\\s+", -1).length > 1)
            .map(List::of);
    return new RelativeSearch(
        Clues.toDetails(Stream.concat(groups.stream(), wholeNames).toList()),
        StoredTextMatch.inShortValue(groups));
  }

  private static List<List<String>> groups(Stream<String> namesOrDates) {
    return namesOrDates
        .map(RelativeSearch::terms)
        .filter(terms -> !terms.isEmpty())
        .distinct()
        .toList();
  }

  /** Returns what to look for to find a person. Middle names are often left out. */
  private static Stream<String> cluesTo(CaseSubject person) {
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
