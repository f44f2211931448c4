package org.candour.document.read.compare;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The words of a PDF, without what each page repeats.
 *
 * @param repeated by page, the lines that were left out: page numbers, and any line at the top or
 *     bottom that has been seen before, such as a header or the headings of a table
 */
record PagedWords(List<Word> words, Map<Integer, List<List<Word>>> repeated) {
  /** How many lines at each end of a page may be a header or a footer. */
  private static final int EDGE = 8;

  static PagedWords of(List<String> text) {
    List<List<List<Word>>> pages =
        IntStream.range(0, text.size())
            .mapToObj(index -> lines(text.get(index), index + 1))
            .toList();
    PagedWords paged = new PagedWords(new ArrayList<>(), new HashMap<>());
    Set<String> seen = new HashSet<>(Set.of("#"));
    for (int index = 0; index < pages.size(); index++) {
      paged.repeated.put(
          index + 1,
          paged.add(pages.get(index), seen, edges(pages, index - 1), edges(pages, index + 1)));
      pages.get(index).forEach(line -> seen.add(shape(line)));
    }
    return paged;
  }

  /** Adds the words of one page, and returns what it left out. */
  private List<List<Word>> add(
      List<List<Word>> lines, Set<String> seen, Set<String> previous, Set<String> next) {
    int start = 0;
    int end = lines.size();
    while (start < Math.min(EDGE, end) && seen.contains(shape(lines.get(start)))) {
      start++;
    }
    while (end > Math.max(start, lines.size() - EDGE) && seen.contains(shape(lines.get(end - 1)))) {
      end--;
    }
    List<List<Word>> leftOut = new ArrayList<>();
    for (int at = 0; at < lines.size(); at++) {
      List<Word> line = lines.get(at);
      boolean atEdge = isAtEdge(at, lines);
      // A text box can be drawn after the footer, which the previous page then gives away.
      if (at < start || at >= end || (atEdge && previous.contains(shape(line)))) {
        leftOut.add(line);
      } else if (atEdge && next.contains(shape(line))) {
        // The first use of a header is compared, but not its page numbers.
        line.stream().filter(word -> !word.isNumber()).forEach(words::add);
        line.stream().filter(Word::isNumber).map(List::of).forEach(leftOut::add);
      } else {
        words.addAll(line);
      }
    }
    return leftOut;
  }

  private static List<List<Word>> lines(String text, int page) {
    return text.lines().map(line -> Word.in(line, page)).filter(line -> !line.isEmpty()).toList();
  }

  private static boolean isAtEdge(int at, List<List<Word>> lines) {
    return at < EDGE || at >= lines.size() - EDGE;
  }

  /** Returns the shapes of the lines at the top and bottom of a page, if there is such a page. */
  private static Set<String> edges(List<List<List<Word>>> pages, int index) {
    List<List<Word>> lines = index < 0 || index >= pages.size() ? List.of() : pages.get(index);
    return IntStream.range(0, lines.size())
        .filter(at -> isAtEdge(at, lines))
        .mapToObj(at -> shape(lines.get(at)))
        .collect(Collectors.toSet());
  }

  /** A header keeps its shape from page to page, although its numbers change. */
  private static String shape(List<Word> line) {
    return line.stream()
        .map(word -> word.isNumber() ? "#" : word.key())
        .collect(Collectors.joining(" "));
  }
}
