package org.candour.web.policy.drafts;

import java.util.List;
import org.candour.application.common.store.policy.ChangedSentence;

/** A sentence before and after a change, as the {@code changedSentences} macro shows it. */
public record SentenceChangeView(String title, String topic, List<String> was, List<String> is) {
  static SentenceChangeView of(ChangedSentence changedSentence) {
    return new SentenceChangeView(
        changedSentence.chapter(), "", lines(changedSentence.was()), lines(changedSentence.is()));
  }

  static List<SentenceChangeView> all(List<ChangedSentence> changes) {
    return changes.stream().map(SentenceChangeView::of).toList();
  }

  private static List<String> lines(String sentence) {
    return sentence.isEmpty() ? List.of() : List.of(sentence);
  }
}
