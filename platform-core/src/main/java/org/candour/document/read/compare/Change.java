package org.candour.document.read.compare;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.commons.collections4.Equator;
import org.apache.commons.collections4.sequence.ReplacementsFinder;
import org.apache.commons.collections4.sequence.ReplacementsHandler;
import org.apache.commons.collections4.sequence.SequencesComparator;

/**
 * One place where two lists of words differ. Words that only the layout explains are removed from
 * its lists.
 *
 * @param inOriginal the index in the original at which it starts
 * @param inCopy the same in the copy
 * @param endInCopy the index in the copy of the next word that the two share
 */
record Change(int inOriginal, int inCopy, int endInCopy, List<Word> missing, List<Word> added) {
  /** The diff costs the square of the number of different words, so both are limited. */
  private static final int MAX_EXTRA_WORDS = 12_000;

  private static final long MAX_COMPARISONS = 100_000_000;

  /** Returns the changes in order; empty if there are too many to find quickly. */
  static Optional<List<Change>> between(List<Word> original, List<Word> copy) {
    if (Math.abs(original.size() - copy.size()) > MAX_EXTRA_WORDS) {
      return Optional.empty();
    }
    List<Change> changes = new ArrayList<>();
    try {
      Collector collector = new Collector(original, copy, changes);
      new SequencesComparator<>(closed(original), closed(copy), new CountingEquator())
          .getScript()
          .visit(new ReplacementsFinder<>(collector));
      return Optional.of(changes);
    } catch (TooManyChangesException e) {
      return Optional.empty();
    }
  }

  /**
   * The library reports a change only when a common word follows it, so both lists end with one.
   */
  private static List<String> closed(List<Word> words) {
    List<String> keys = new ArrayList<>(Word.keys(words));
    keys.add("");
    return keys;
  }

  boolean isEmpty() {
    return missing.isEmpty() && added.isEmpty();
  }

  private static final class Collector implements ReplacementsHandler<String> {
    private final List<Word> original;
    private final List<Word> copy;
    private final List<Change> changes;
    private int inOriginal;
    private int inCopy;

    Collector(List<Word> original, List<Word> copy, List<Change> changes) {
      this.original = original;
      this.copy = copy;
      this.changes = changes;
    }

    @Override
    public void handleReplacement(int skipped, List<String> from, List<String> to) {
      inOriginal += skipped;
      inCopy += skipped;
      changes.add(
          new Change(
              inOriginal,
              inCopy,
              inCopy + to.size(),
              new ArrayList<>(original.subList(inOriginal, inOriginal + from.size())),
              new ArrayList<>(copy.subList(inCopy, inCopy + to.size()))));
      inOriginal += from.size();
      inCopy += to.size();
    }
  }

  private static final class CountingEquator implements Equator<String> {
    private long comparisons;

    @Override
    public boolean equate(String first, String second) {
      if (++comparisons > MAX_COMPARISONS) {
        throw new TooManyChangesException();
      }
      return first.hashCode() == second.hashCode() && first.equals(second);
    }

    @Override
    public int hash(String key) {
      return key.hashCode();
    }
  }

  private static final class TooManyChangesException extends RuntimeException {
    private static final long serialVersionUID = 1;
  }
}
