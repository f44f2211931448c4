package org.candour.document.read.compare;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/** Counts the words that some changes add, so that those which have only moved can be taken out. */
final class AddedWords {
  private final List<Change> changes;
  private final Predicate<Word> counted;
  private final Map<String, Integer> left = new HashMap<>();
  private final Map<String, Integer> taken = new HashMap<>();

  AddedWords(List<Change> changes) {
    this(changes, word -> true);
  }

  AddedWords(List<Change> changes, Predicate<Word> counted) {
    this.changes = changes;
    this.counted = counted;
    changes.forEach(
        change ->
            change.added().stream()
                .filter(counted)
                .forEach(word -> left.merge(word.key(), 1, Integer::sum)));
  }

  int count(String key) {
    return left.getOrDefault(key, 0);
  }

  /** Takes one such word, if any is left. */
  boolean take(String key) {
    if (count(key) == 0) {
      return false;
    }
    left.merge(key, -1, Integer::sum);
    taken.merge(key, 1, Integer::sum);
    return true;
  }

  /** Removes what was taken from the changes. */
  void removeTaken() {
    changes.forEach(
        change ->
            change
                .added()
                .removeIf(
                    word -> counted.test(word) && taken.merge(word.key(), -1, Integer::sum) >= 0));
    taken.clear();
  }
}
