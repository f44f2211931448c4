package org.candour.document.read.compare;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Finds where the words of a PDF differ from those of the document that it copies. It allows for
 * what a layout does: it breaks lines, words and table rows, repeats headers and moves notes.
 */
public final class WordComparison {
  private static final int CONTEXT_WORDS = 6;
  private static final int SHOWN_WORDS = 40;

  /** How far the diff may misplace a change, by pairing common words such as "the". */
  private static final int STRAY_WORDS = 3;

  /** Two short answers that change places are a difference. */
  private static final int SHORTEST_MOVE = 5;

  private final OriginalWords original;
  private final PagedWords copy;

  /**
   * One place where the words differ. Long passages are cut short.
   *
   * @param page the page of the PDF; empty for a header, footer or note that the PDF lacks
   * @param after the words that come just before it in the original
   * @param original the words that only the original has there
   * @param copy the words that only the copy has there
   */
  public record Difference(Optional<Integer> page, String after, String original, String copy) {}

  private WordComparison(OriginalWords original, PagedWords copy) {
    this.original = original;
    this.copy = copy;
  }

  /**
   * Returns the differences in reading order. If there are too many to find quickly, all that
   * follows the first is given as one.
   *
   * @param pages the visible text of each page of the PDF, in the order in which it is drawn
   */
  public static List<Difference> of(OriginalWords original, List<String> pages) {
    PagedWords all = PagedWords.of(pages);
    List<List<Word>> sought = new ArrayList<>(original.margins);
    // A short note could otherwise take the words of a longer one.
    sought.sort(Comparator.comparing(margin -> -margin.size()));
    List<Word> words = Margins.without(sought, original.body, all.words());
    return new WordComparison(original, new PagedWords(words, all.repeated())).differences(sought);
  }

  private List<Difference> differences(List<List<Word>> sought) {
    Optional<List<Change>> found = Change.between(original.body, copy.words());
    if (found.isEmpty()) {
      return List.of(describe(fromFirstDifference()));
    }
    List<Change> changes = found.get();
    Margins margins = new Margins(original, copy, changes);
    List<List<Word>> lacking = margins.allowFor(sought);
    changes.forEach(WordComparison::allowBrokenWords);
    changes.forEach(change -> allowRepeatedLines(change, pageAt(change.inCopy())));
    allowSplitRows(changes);
    margins.allowNoteNumbers();
    allowMovedParagraphs(changes);
    List<Difference> differences = new ArrayList<>();
    changes.stream()
        .filter(change -> !change.isEmpty())
        .forEach(change -> differences.add(describe(change)));
    lacking.forEach(
        margin -> differences.add(new Difference(Optional.empty(), "", text(margin), "")));
    return differences;
  }

  private static void allowBrokenWords(Change change) {
    if (change.missing().stream().noneMatch(Word::isNumber)
        && String.join("", Word.keys(change.missing()))
            .equals(String.join("", Word.keys(change.added())))) {
      change.missing().clear();
      change.added().clear();
    }
  }

  /** A line that was taken for a header may be part of the text after all. */
  private void allowRepeatedLines(Change change, int page) {
    for (int near = page - 1; near <= page + 1; near++) {
      for (List<Word> line : copy.repeated().getOrDefault(near, List.of())) {
        int start = Collections.indexOfSubList(Word.keys(change.missing()), Word.keys(line));
        if (start >= 0) {
          change.missing().subList(start, start + line.size()).clear();
        }
      }
    }
  }

  /** When a row runs on to the next page, each page has a part of each of its cells. */
  private void allowSplitRows(List<Change> changes) {
    Map<Integer, List<Change>> byRow = new HashMap<>();
    for (Change change : changes) {
      IntStream.rangeClosed(change.inOriginal() - STRAY_WORDS, change.inOriginal() + STRAY_WORDS)
          .map(this::placeAt)
          .distinct()
          .filter(original.rows::contains)
          .forEach(row -> byRow.computeIfAbsent(row, any -> new ArrayList<>()).add(change));
    }
    byRow.forEach(
        (row, inRow) -> {
          Change last = inRow.get(inRow.size() - 1);
          if (pageAt(inRow.get(0).inCopy() - 1) != pageAt(last.endInCopy())) {
            AddedWords added = new AddedWords(inRow);
            inRow.forEach(
                change ->
                    change
                        .missing()
                        .removeIf(word -> word.place() == row && added.take(word.key())));
            added.removeTaken();
          }
        });
  }

  /** A text box is drawn before or after the rest of its page, wherever it is anchored. */
  private void allowMovedParagraphs(List<Change> changes) {
    Map<List<String>, Change> byAdded = new HashMap<>();
    changes.forEach(change -> byAdded.put(Word.keys(change.added()), change));
    for (Change change : changes) {
      Change to = byAdded.get(Word.keys(change.missing()));
      int place = placeAt(change.inOriginal());
      if (to != null
          && change.missing().size() >= SHORTEST_MOVE
          && to.added().size() == change.missing().size()
          && place != placeAt(change.inOriginal() - 1)
          && placeAt(change.inOriginal() + change.missing().size())
              != change.missing().get(change.missing().size() - 1).place()
          && !original.rows.contains(place)
          && pageAt(to.inCopy()) == pageAt(change.inCopy())) {
        change.missing().clear();
        to.added().clear();
      }
    }
  }

  private Change fromFirstDifference() {
    List<Word> body = original.body;
    List<Word> words = copy.words();
    int same = 0;
    while (same < Math.min(body.size(), words.size())
        && body.get(same).key().equals(words.get(same).key())) {
      same++;
    }
    return new Change(
        same,
        same,
        words.size(),
        body.subList(same, body.size()),
        words.subList(same, words.size()));
  }

  private int placeAt(int index) {
    return index >= 0 && index < original.body.size() ? original.body.get(index).place() : -1;
  }

  private int pageAt(int index) {
    List<Word> words = copy.words();
    return words.isEmpty() ? 1 : words.get(Math.max(0, Math.min(index, words.size() - 1))).place();
  }

  private Difference describe(Change change) {
    int start = change.inOriginal();
    return new Difference(
        Optional.of(
            change.added().isEmpty() ? pageAt(change.inCopy()) : change.added().get(0).place()),
        text(original.body.subList(Math.max(0, start - CONTEXT_WORDS), start)),
        text(change.missing()),
        text(change.added()));
  }

  private static String text(List<Word> words) {
    int more = words.size() - SHOWN_WORDS;
    return words.stream().limit(SHOWN_WORDS).map(Word::text).collect(Collectors.joining(" "))
        + (more > 0 ? String.format(Locale.UK, " (and %,d more)", more) : "");
  }
}
