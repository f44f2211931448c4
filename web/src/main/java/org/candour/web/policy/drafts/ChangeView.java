package org.candour.web.policy.drafts;

import java.util.List;
import org.candour.casework.store.policy.ChangedSentence;

/** A sentence before and after a change, as {@code changedSentences} shows it. */
public record ChangeView(String title, String topic, List<String> was, List<String> is) {
  static ChangeView of(ChangedSentence one) {
    return new ChangeView(one.chapter(), "", lines(one.was()), lines(one.is()));
  }

  static List<ChangeView> all(List<ChangedSentence> changes) {
    return changes.stream().map(ChangeView::of).toList();
  }

  private static List<String> lines(String sentence) {
    return sentence.isEmpty() ? List.of() : List.of(sentence);
  }
}
