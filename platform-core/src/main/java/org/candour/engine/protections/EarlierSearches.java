package org.candour.engine.protections;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.candour.domain.journal.JournalEntry;
import org.candour.engine.matching.PhraseSet;
import org.candour.engine.validation.Journal;

/**
 * The searches of a case's text, kept from one save to the next. A save therefore searches only its
 * own entries, unless it changes the words that are sought.
 *
 * <p>A result is used again only for an equal entry and equal words, so it never differs from that
 * of a new search.
 */
final class EarlierSearches {
  private final Map<Long, LastResult<JournalEntry, List<SearchedAnswer>>> bySequence =
      new ConcurrentHashMap<>();
  private final LastResult<Set<String>, PhraseSet> sentences = new LastResult<>();
  private final LastResult<List<QuotationSearch.Sought>, QuotationSearch> quotations =
      new LastResult<>();

  private EarlierSearches() {}

  static EarlierSearches of(Journal journal) {
    return journal.inherited(EarlierSearches.class, EarlierSearches::new);
  }

  /** Returns an entry's answers that have any text, in order of their fields. */
  List<SearchedAnswer> answersOf(JournalEntry entry) {
    return bySequence
        .computeIfAbsent(entry.sequence(), any -> new LastResult<>())
        .of(entry, EarlierSearches::read);
  }

  private static List<SearchedAnswer> read(JournalEntry entry) {
    return AnswerText.in(entry).stream()
        .collect(Collectors.groupingBy(AnswerText::answer, LinkedHashMap::new, Collectors.toList()))
        .entrySet()
        .stream()
        .map(answer -> new SearchedAnswer(answer.getKey(), answer.getValue()))
        .toList();
  }

  PhraseSet forSentences(Set<String> sought) {
    return sentences.of(sought, PhraseSet::new);
  }

  QuotationSearch forQuotations(List<QuotationSearch.Sought> sought) {
    return quotations.of(sought, QuotationSearch::new);
  }
}
