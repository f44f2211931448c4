package org.candour.document.write.pdf;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.candour.document.ControlCharacters;

/**
 * The amount of text to print. It is cheap to count, so a document that is too long can be refused
 * before any layout.
 *
 * @param characters a line break counts as a full line, because it takes as much room
 * @param longestBlock the characters in the longest answer, list or table row. A block is laid out
 *     in one piece, so this bounds the memory used.
 */
public record PrintSize(long rows, long cells, long characters, long longestBlock) {
  public static final int MAX_ROWS = 30_000;
  public static final int MAX_CHARACTERS = 15_000_000;
  public static final int MAX_BLOCK = 500_000;

  private static final int LINE = 80;
  private static final int CELL_COST = 250;

  /** Hebrew and most later scripts are printed as images: see {@link OtherScripts}. */
  private static final int FIRST_OTHER_SCRIPT = 0x590;

  private static final int OTHER_SCRIPT_COST = 20;

  /** Counts these passages. */
  public static PrintSize of(List<Passage> passages) {
    long rows = 0;
    long cells = 0;
    long characters = 0;
    long longest = 0;
    for (Passage passage : PlainPassages.of(passages)) {
      List<List<String>> blocks =
          passage instanceof Passage.Table table
              ? table.rows()
              : List.of(PlainPassages.texts(passage).toList());
      rows += passage instanceof Passage.Table ? blocks.size() : 0;
      for (List<String> block : blocks) {
        long length = length(block);
        cells += block.size();
        characters += length;
        longest = Math.max(longest, length);
      }
    }
    return new PrintSize(rows, cells, characters, longest);
  }

  /** The limit that is exceeded, as a sentence for the user; empty if it can be printed. */
  public Optional<String> excess() {
    if (rows > MAX_ROWS) {
      return exceeds("It has %,d chronology entries and other table rows", rows, MAX_ROWS);
    }
    if (characters > MAX_CHARACTERS) {
      return exceeds("It has %,d characters of text", characters, MAX_CHARACTERS);
    }
    return longestBlock > MAX_BLOCK
        ? exceeds("One answer or entry has %,d characters", longestBlock, MAX_BLOCK)
        : Optional.empty();
  }

  private static Optional<String> exceeds(String format, long size, int limit) {
    return Optional.of(String.format(Locale.UK, format + ", and the limit is %,d.", size, limit));
  }

  /** The relative time and memory that layout takes. */
  long cost() {
    return characters + cells * CELL_COST;
  }

  static long cost(List<String> row) {
    long otherScripts =
        row.stream()
            .mapToLong(text -> text.chars().filter(c -> c >= FIRST_OTHER_SCRIPT).count())
            .sum();
    return length(row) + (long) row.size() * CELL_COST + otherScripts * OTHER_SCRIPT_COST;
  }

  private static long length(List<String> texts) {
    long length = 0;
    for (String text : texts) {
      String lines = ControlCharacters.toWhitespace(text);
      for (int i = 0; i < lines.length(); i++) {
        length += lines.charAt(i) == '\n' ? LINE : 1;
      }
    }
    return length;
  }
}
