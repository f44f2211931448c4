package org.candour.engine.protections;

import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.candour.engine.matching.WordIndex.Span;

/**
 * Where the sentences of a plain or Markdown text start and end, for withholding them whole. Where
 * there is doubt a sentence continues, so that more is hidden. Matching never uses this.
 */
final class SentenceBounds {
  /** A lone letter, or a capitalised word of up to four letters, may be an initial or a title. */
  private static final String ABBREVIATION = "(?<![\\p{L}\\p{N}'’])(?:\\p{L}|\\p{Lu}\\p{L}{1,3})";

  private static final String CLOSING = "[”’\"')]*+";

  /**
   * A stop that is followed by a capital or a marker. Closing marks go with their sentence. The
   * first lookahead spares every other character the costly search for an abbreviation.
   */
  private static final Pattern STOP =
      Pattern.compile(
          "(?=[.!?])(?<![.!?])(?:(?<!%s)\\.|[!?])[.!?]*+(%s)\\s++(?=[“‘\"']?[\\p{Lu}\\[])"
              .formatted(ABBREVIATION, CLOSING));

  /** A line break, or the start of the text, with the signs of a heading or a list item. */
  private static final Pattern LINE_START =
      Pattern.compile("(?:\\A|\\R)\\s*+((?:(?:#{1,6}|[-•]|\\d{1,3}[.)])\\h++)*+)");

  private static final Pattern TABLE_ROW = Pattern.compile("(?m)^\\|.*");
  private static final Pattern CELL_EDGE = Pattern.compile("(?<!\\\\)\\|\\h*+");
  private static final Pattern FINISHED = Pattern.compile("[.!?:|]" + CLOSING + "\\z");
  private static final Pattern ABBREVIATED = Pattern.compile(ABBREVIATION + "\\.\\z");

  /** Pasted text keeps the breaks at which its lines were wrapped, and such lines are long. */
  private static final int SHORTEST_WRAPPED_LINE = 50;

  private final String text;
  private final NavigableSet<Integer> starts = new TreeSet<>();
  private final NavigableSet<Integer> ends = new TreeSet<>();

  SentenceBounds(String text) {
    this.text = text;
    starts.add(0);
    ends.add(text.length());
    STOP.matcher(text).results().forEach(stop -> divide(stop.end(1), stop.end()));
    LINE_START
        .matcher(text)
        .results()
        .filter(lineBreak -> !isWrapped(lineBreak))
        .forEach(
            lineBreak -> divide(/* end= */ lineBreak.start(), /* nextStart= */ lineBreak.end()));
    for (MatchResult row : TABLE_ROW.matcher(text).results().toList()) {
      CELL_EDGE
          .matcher(row.group())
          .results()
          .forEach(edge -> divide(row.start() + edge.start(), row.start() + edge.end()));
    }
  }

  private void divide(int end, int nextStart) {
    ends.add(end);
    starts.add(nextStart);
  }

  /** Whether a line break may be in the middle of a sentence. */
  private boolean isWrapped(MatchResult lineBreak) {
    int at = lineBreak.start();
    if (at == 0
        || lineBreak.end() == text.length()
        || !lineBreak.group(1).isEmpty()
        || lineBreak.group().chars().filter(sign -> sign == '\n').count() > 1) {
      return false;
    }
    String line = text.substring(text.lastIndexOf('\n', at - 1) + 1, at).strip();
    boolean mayContinue = line.length() >= SHORTEST_WRAPPED_LINE && !FINISHED.matcher(line).find();
    return !line.startsWith("#")
        && (mayContinue
            || Character.isLowerCase(text.charAt(lineBreak.end()))
            || ABBREVIATED.matcher(line).find());
  }

  /** Returns the sentences that a passage touches, without the last one's final stop. */
  Span around(Span passage) {
    int start = starts.headSet(passage.start(), true).last();
    int end = ends.tailSet(passage.end(), true).first();
    while (end > passage.end()
        && (Character.isWhitespace(text.charAt(end - 1))
            || ".!?".indexOf(text.charAt(end - 1)) >= 0)) {
      end--;
    }
    return new Span(start, end);
  }
}
