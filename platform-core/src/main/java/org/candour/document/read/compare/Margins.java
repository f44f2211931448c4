package org.candour.document.read.compare;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Finds a document's headers, footers and notes among the words that its PDF adds to the body. */
final class Margins {
  private static final List<String> ROMAN_UNITS =
      List.of("", "i", "ii", "iii", "iv", "v", "vi", "vii", "viii", "ix");

  private final OriginalWords original;
  private final PagedWords copy;
  private final List<Change> changes;
  private final Map<Integer, Set<String>> repeatedOn = new TreeMap<>();
  private final Map<Integer, AddedWords> byPage = new TreeMap<>();

  /** Where a margin is looked for, in turn. */
  private enum Place {
    ONE_PAGE,
    TWO_PAGES,
    /** The last line of a note can be short enough to have been taken for a footer. */
    PAGE_WITH_FOOTER
  }

  Margins(OriginalWords original, PagedWords copy, List<Change> changes) {
    this.original = original;
    this.copy = copy;
    this.changes = changes;
    copy.repeated()
        .forEach(
            (page, lines) ->
                repeatedOn.put(
                    page,
                    lines.stream()
                        .flatMap(List::stream)
                        .map(Word::key)
                        .collect(Collectors.toSet())));
    Map<Integer, List<Change>> adding = new TreeMap<>();
    for (Change change : changes) {
      change.added().stream()
          .map(Word::place)
          .distinct()
          .forEach(page -> adding.computeIfAbsent(page, any -> new ArrayList<>()).add(change));
    }
    adding.forEach(
        (page, onPage) -> byPage.put(page, new AddedWords(onPage, word -> word.place() == page)));
  }

  /**
   * Takes out of a PDF's words each margin that is printed whole and is not also in the body. The
   * diff would otherwise pair its common words with those of the text around it.
   *
   * @param sought the margins, from which those that are found are removed
   */
  static List<Word> without(List<List<Word>> sought, List<Word> body, List<Word> copy) {
    String inBody = joined(body);
    String inCopy = joined(copy);
    int[] starts = new int[copy.size()];
    for (int index = 1; index < starts.length; index++) {
      starts[index] = starts[index - 1] + copy.get(index - 1).key().length() + 1;
    }
    BitSet found = new BitSet();
    sought.removeIf(
        margin -> {
          String text = joined(margin);
          int at = margin.isEmpty() || inBody.contains(text) ? -1 : inCopy.indexOf(text);
          while (at >= 0 && found.get(Arrays.binarySearch(starts, at))) {
            at = inCopy.indexOf(text, at + 1);
          }
          if (at >= 0) {
            int first = Arrays.binarySearch(starts, at);
            found.set(first, first + margin.size());
          }
          return at >= 0;
        });
    return IntStream.range(0, copy.size())
        .filter(index -> !found.get(index))
        .mapToObj(copy::get)
        .toList();
  }

  private static String joined(List<Word> words) {
    return " " + String.join(" ", Word.keys(words)) + " ";
  }

  /** Takes the other margins out of the changes, and returns those that the PDF lacks. */
  List<List<Word>> allowFor(List<List<Word>> sought) {
    Set<List<String>> repeated =
        copy.repeated().values().stream()
            .flatMap(List::stream)
            .map(Margins::letters)
            .collect(Collectors.toSet());
    List<List<Word>> lacking = new ArrayList<>();
    for (List<Word> margin : sought) {
      if (!take(margin) && !repeated.contains(letters(margin))) {
        lacking.add(margin);
      }
    }
    byPage.values().forEach(AddedWords::removeTaken);
    return lacking;
  }

  /** Takes a margin's words from the first place that has them all. Its numbers may be fields. */
  private boolean take(List<Word> margin) {
    List<String> letters = letters(margin);
    return letters.isEmpty()
        || take(margin, Word.keys(margin), Place.ONE_PAGE)
        || Stream.of(Place.values()).anyMatch(place -> take(margin, letters, place));
  }

  private boolean take(List<Word> margin, List<String> sought, Place place) {
    Map<String, Long> needed =
        sought.stream().collect(Collectors.groupingBy(key -> key, Collectors.counting()));
    for (Map.Entry<Integer, AddedWords> page : byPage.entrySet()) {
      AddedWords next = place == Place.TWO_PAGES ? byPage.get(page.getKey() + 1) : null;
      List<AddedWords> pages =
          next == null ? List.of(page.getValue()) : List.of(page.getValue(), next);
      Set<String> repeated =
          place == Place.PAGE_WITH_FOOTER
              ? repeatedOn.getOrDefault(page.getKey(), Set.of())
              : Set.of();
      if (haveAll(pages, repeated, needed)) {
        margin.forEach(word -> take(word, pages));
        return true;
      }
    }
    return false;
  }

  private static boolean haveAll(
      List<AddedWords> pages, Set<String> repeated, Map<String, Long> needed) {
    for (Map.Entry<String, Long> word : needed.entrySet()) {
      int found = repeated.contains(word.getKey()) ? 1 : 0;
      for (AddedWords page : pages) {
        found += page.count(word.getKey());
      }
      if (found < word.getValue()) {
        return false;
      }
    }
    return true;
  }

  private static void take(Word word, List<AddedWords> pages) {
    for (AddedWords page : pages) {
      if (page.take(word.key())) {
        return;
      }
    }
  }

  /** A note's number is printed in the text and at the note, and the document stores neither. */
  void allowNoteNumbers() {
    AddedWords added =
        new AddedWords(changes.stream().filter(change -> change.missing().isEmpty()).toList());
    for (int note = 1; original.hasNotes && note <= original.margins.size(); note++) {
      String roman = "x".repeat(note / 10) + ROMAN_UNITS.get(note % 10);
      String number = added.count(roman) >= 2 ? roman : Integer.toString(note);
      added.take(number);
      added.take(number);
    }
    added.removeTaken();
  }

  private static List<String> letters(List<Word> words) {
    return words.stream().filter(word -> !word.isNumber()).map(Word::key).toList();
  }
}
