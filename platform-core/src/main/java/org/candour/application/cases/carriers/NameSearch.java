package org.candour.application.cases.carriers;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.candour.application.common.referral.ReferralMatcher;
import org.candour.application.common.referral.ReferralSource;
import org.candour.application.common.store.CaseRow;
import org.candour.application.common.store.disclosure.DisclosureRepository;
import org.candour.application.common.words.Clues;
import org.candour.domain.criteria.SearchNormaliser;
import org.candour.engine.family.CasePeople;
import org.jspecify.annotations.Nullable;

/**
 * Finds the cases whose people may overlap with some people, so that few cases have to be loaded.
 *
 * <p>It keeps the list of cases that it has read, so use it within one transaction.
 */
final class NameSearch {
  private final ReferralSource in;
  private @Nullable List<CaseRow> everyRecord;

  NameSearch(ReferralSource in) {
    this.in = in;
  }

  /** Returns the cases in which a name shares a word with the name of one of these people. */
  List<CaseRow> sharingPartOfName(CasePeople people) {
    if (wordsOf(people).isEmpty()) {
      return List.of();
    }
    if (everyRecord == null) {
      everyRecord = in.tx().repository(DisclosureRepository.class).everyRecord(in.partnership());
    }
    return sharingPartOfName(people, everyRecord);
  }

  /** The same, among some cases. */
  List<CaseRow> sharingPartOfName(CasePeople people, List<CaseRow> among) {
    Set<String> words = wordsOf(people);
    return in.data().cases().identifiersOf(mayShareWord(people, among)).entrySet().stream()
        .filter(
            each ->
                each.getValue().names().stream()
                    .flatMap(name -> SearchNormaliser.terms(name).stream())
                    .anyMatch(words::contains))
        .map(Map.Entry::getKey)
        .toList();
  }

  /** People can overlap only if their names share a word. */
  List<CaseRow> mayShareWord(CasePeople people, List<CaseRow> among) {
    return in.data().cases().words().mayHave(Clues.toAnyWord(wordsOf(people)), among);
  }

  private static Set<String> wordsOf(CasePeople people) {
    return people
        .everyone()
        .flatMap(person -> person.identifyingNames().stream())
        .flatMap(List::stream)
        .collect(Collectors.toSet());
  }

  CasePeople peopleIn(CaseRow row) {
    return ReferralMatcher.people(row.about(), in.data().cases().peek(row));
  }

  CaseRow row(String caseId) {
    return in.tx().cases().byId(in.partnership(), caseId).orElseThrow();
  }
}
