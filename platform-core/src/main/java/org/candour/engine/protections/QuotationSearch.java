package org.candour.engine.protections;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.candour.domain.journal.ProtectionEvent.AnswerKey;
import org.candour.domain.journal.ProtectionEvent.QuotedWords;
import org.candour.engine.matching.ApparentText;
import org.candour.engine.matching.PhraseSet;
import org.candour.engine.matching.WordIndex;

/** Finds where texts repeat the words of any of several answers, reading each text once. */
final class QuotationSearch {
  /** The words that are sought, with the answer that they come from. */
  record Sought(AnswerKey source, RestrictedWords words) {}

  private final List<Sought> sought;
  private final Map<String, List<Integer>> positionsByPhrase = new HashMap<>();
  private final PhraseSet phrases;

  QuotationSearch(List<Sought> sought) {
    this.sought = List.copyOf(sought);
    for (int position = 0; position < sought.size(); position++) {
      for (String phrase : sought.get(position).words().phrases().toList()) {
        positionsByPhrase.computeIfAbsent(phrase, any -> new ArrayList<>()).add(position);
      }
    }
    phrases = new PhraseSet(positionsByPhrase.keySet());
  }

  /** Prepares a search for the words that another record protects. */
  static QuotationSearch ofAnotherRecord(RestrictedWords words) {
    return new QuotationSearch(List.of(new Sought(RestrictedContent.ELSEWHERE, words)));
  }

  /** Returns the quotations in order of text, and then of source. */
  List<QuotedWords> in(List<AnswerText> texts) {
    return positionsByPhrase.isEmpty() ? List.of() : texts.stream().flatMap(this::in).toList();
  }

  private Stream<QuotedWords> in(AnswerText text) {
    ApparentText apparent = new ApparentText(text.text());
    WordIndex index = new WordIndex(apparent.text());
    Set<String> found = phrases.foundIn(index);
    return found.stream()
        .flatMap(phrase -> positionsByPhrase.getOrDefault(phrase, List.of()).stream())
        .distinct()
        .sorted()
        .map(sought::get)
        .flatMap(
            each ->
                each.words().withSentencesAmong(found).in(apparent, index).stream()
                    .map(span -> text.quoting(span, each.source())));
  }
}
