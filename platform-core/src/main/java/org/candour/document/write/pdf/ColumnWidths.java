package org.candour.document.write.pdf;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Allocates the page width among a table's columns. Each gets room for its longest word, and the
 * rest is shared by amount of text. With the library's own layout, one long text would break the
 * words in all other columns.
 */
final class ColumnWidths {
  /** The page width in characters, the unit of all these constants. */
  private static final int PAGE_WIDTH = 92;

  private static final int REPORT_PAGE_WIDTH = 80;
  private static final int PADDING = 2;
  private static final int LONGEST_WORD = 14;
  private static final int MAX_TEXT_WEIGHT = 200;

  /** A cell longer than this is a sentence, rather than a name. */
  private static final int LONGEST_NAME = 64;

  private static final int SENTENCE_WEIGHT = 3;

  /** A table with no more columns than this is never divided. */
  private static final int FEW_COLUMNS = 7;

  private static final int NARROWEST = 4;

  private ColumnWidths() {}

  /** Returns the columns of each piece that fits the page. All start with the first column. */
  static List<List<Integer>> pieces(Passage.Table table) {
    int[] needs = IntStream.range(0, table.heads().size()).map(i -> need(table, i)).toArray();
    if (needs.length <= FEW_COLUMNS || Arrays.stream(needs).sum() <= PAGE_WIDTH) {
      return List.of(IntStream.range(0, needs.length).boxed().toList());
    }
    List<List<Integer>> pieces = new ArrayList<>();
    int left = 0;
    for (int column = 1; column < needs.length; column++) {
      if (needs[column] > left) {
        pieces.add(new ArrayList<>(List.of(0)));
        left = REPORT_PAGE_WIDTH - needs[0];
      }
      pieces.get(pieces.size() - 1).add(column);
      left -= needs[column];
    }
    return pieces;
  }

  private static int need(Passage.Table table, int column) {
    return PADDING
        + Stream.concat(
                Stream.of(table.heads().get(column)),
                IntStream.range(0, table.rows().size()).mapToObj(row -> table.cell(row, column)))
            .mapToInt(
                cell ->
                    cell.length() > LONGEST_NAME
                        ? 2 * LONGEST_WORD
                        : Math.min(longestWord(cell), LONGEST_WORD))
            .reduce(NARROWEST, Math::max);
  }

  /** Returns the column widths as percentages of the page, from the left. */
  static List<Integer> of(Passage.Table table) {
    return of(table, PAGE_WIDTH, 1);
  }

  private static List<Integer> of(Passage.Table table, int pageWidth, int sentenceWeight) {
    int columns = table.heads().size();
    int[] least = new int[columns];
    int[] text = new int[columns];
    for (List<String> row :
        Stream.concat(Stream.of(table.heads()), table.rows().stream()).toList()) {
      for (int i = 0; i < Math.min(columns, row.size()); i++) {
        least[i] = Math.max(least[i], Math.min(longestWord(row.get(i)), LONGEST_WORD) + PADDING);
        text[i] = Math.max(text[i], Math.min(row.get(i).length() + 1, MAX_TEXT_WEIGHT));
      }
    }
    Arrays.setAll(text, i -> text[i] > LONGEST_NAME ? text[i] * sentenceWeight : text[i]);
    int taken = Arrays.stream(least).sum();
    double each = Math.max(0.0, pageWidth - taken) / Arrays.stream(text).sum();
    return IntStream.range(0, columns)
        .mapToObj(
            i -> (int) Math.round(100 * (least[i] + each * text[i]) / Math.max(pageWidth, taken)))
        .toList();
  }

  /** Returns the widths in a report, which add up to 100. */
  static List<Integer> inReport(Passage.Table table) {
    List<Integer> widths =
        new ArrayList<>(
            of(table, isDense(table) ? PAGE_WIDTH : REPORT_PAGE_WIDTH, SENTENCE_WEIGHT));
    int widest = Collections.max(widths);
    widths.set(
        widths.indexOf(widest), widest + 100 - widths.stream().mapToInt(Integer::intValue).sum());
    return widths;
  }

  /** Returns about how many lines of text a table's rows take in a report. */
  static int lines(Passage.Table table) {
    List<TableLayout.Column> columns = table.columns();
    return IntStream.range(0, table.rows().size())
        .map(
            row ->
                IntStream.range(0, columns.size())
                    .map(i -> lines(table.cell(row, i), columns.get(i)))
                    .max()
                    .orElse(1))
        .sum();
  }

  private static int lines(String cell, TableLayout.Column column) {
    int letters = Math.max(1, PAGE_WIDTH * column.percent() / 100);
    return cell.lines().mapToInt(line -> 1 + line.length() / letters).sum();
  }

  /** Whether a report sets the table in small type, so that its words need not be broken. */
  static boolean isDense(Passage.Table table) {
    return table.heads().size() > 5;
  }

  private static int longestWord(String text) {
    return Arrays.stream(text.split("\\s", -1)).mapToInt(String::length).max().orElse(0);
  }
}
