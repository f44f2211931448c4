package org.candour.engine.protections;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.candour.domain.journal.ProtectionEvent.AnswerKey;
import org.candour.domain.journal.ProtectionEvent.QuotedWords;
import org.candour.engine.matching.PhraseSet;
import org.candour.engine.matching.WordIndex;

/** The texts of one answer, with what each kind of search last found in them. */
final class SearchedAnswer {
  private final AnswerKey key;
  private final List<AnswerText> texts;
  private final Map<String, AnswerText> byCell;
  private final LastResult<List<AnswerText>, RestrictedWords> sentences = new LastResult<>();
  private final LastResult<PhraseSet, Set<String>> phrases = new LastResult<>();
  private final LastResult<QuotationSearch, List<QuotedWords>> quotations = new LastResult<>();

  SearchedAnswer(AnswerKey key, List<AnswerText> texts) {
    this.key = key;
    this.texts = List.copyOf(texts);
    this.byCell =
        texts.stream()
            .collect(
                Collectors.toMap(AnswerText::cell, Function.identity(), (first, other) -> first));
  }

  AnswerKey key() {
    return key;
  }

  /** Returns its one text, or the cells of its table in order. */
  List<AnswerText> texts() {
    return texts;
  }

  Optional<AnswerText> cell(String cell) {
    return Optional.ofNullable(byCell.get(cell));
  }

  RestrictedWords sentences() {
    return sentences.of(
        texts,
        all ->
            RestrictedWords.union(all.stream().map(t -> RestrictedWords.of(t.text(), List.of()))));
  }

  /** Returns those of some phrases that it has. */
  Set<String> phrases(PhraseSet sought) {
    return phrases.of(
        sought,
        any ->
            texts.stream()
                .flatMap(text -> sought.foundIn(new WordIndex(text.text())).stream())
                .collect(Collectors.toUnmodifiableSet()));
  }

  List<QuotedWords> quotations(QuotationSearch search) {
    return quotations.of(search, any -> search.in(texts));
  }
}
