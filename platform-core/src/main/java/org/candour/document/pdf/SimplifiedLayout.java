package org.candour.document.pdf;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.candour.document.text.DocumentText;

/** Turns the text and tables of a file into passages that fit an upright A4 page. */
final class SimplifiedLayout {
  /** A wider table is printed in several pieces, each starting with the first column. */
  private static final int MAX_COLUMNS = 7;

  private static final int LONGEST_HEADING = 60;
  private static final int LONGEST_QUESTION = 300;

  private SimplifiedLayout() {}

  static List<Passage> of(DocumentText text) {
    List<Passage> passages = new ArrayList<>();
    for (DocumentText.Block block : text.blocks()) {
      if (block instanceof DocumentText.Table table) {
        addTable(table.rows(), passages);
      } else if (block instanceof DocumentText.Heading
          && block.text().length() <= LONGEST_QUESTION) {
        passages.add(new Passage.Heading(block.text()));
      } else {
        passages.add(new Passage.Words(block.text()));
      }
    }
    return passages;
  }

  private static void addTable(List<List<String>> all, List<Passage> passages) {
    List<Integer> used =
        IntStream.range(0, all.stream().mapToInt(List::size).max().orElse(0))
            .filter(column -> all.stream().anyMatch(row -> !cell(row, column).isEmpty()))
            .boxed()
            .toList();
    int start = 0;
    for (; start < all.size() && filled(all.get(start)) == 1; start++) { // titles above the table
      passages.add(new Passage.Words(String.join("", all.get(start))));
    }
    List<List<String>> rows = all.subList(start, all.size());
    if (rows.isEmpty()) {
      return;
    }
    if (used.size() == 2 && !hasHeadings(rows, used)) {
      rows.forEach(row -> addAnswer(cell(row, used.get(0)), cell(row, used.get(1)), passages));
      return;
    }
    boolean headed = hasHeadings(rows, used);
    for (int from = 1; from < used.size(); from += MAX_COLUMNS - 1) {
      List<Integer> columns = new ArrayList<>(List.of(used.get(0)));
      columns.addAll(used.subList(from, Math.min(used.size(), from + MAX_COLUMNS - 1)));
      if (from > 1) {
        passages.add(new Passage.Words("\nMore columns of the same table:"));
      }
      passages.add(
          new Passage.Table(
              "Table",
              headed
                  ? cells(rows.get(0), columns)
                  : columns.stream().map(column -> "Column " + (used.indexOf(column) + 1)).toList(),
              rows.stream().skip(headed ? 1 : 0).map(row -> cells(row, columns)).toList()));
    }
  }

  /** A table of two columns without headings is usually a form. */
  private static void addAnswer(String question, String answer, List<Passage> passages) {
    passages.add(
        question.isEmpty() || question.length() > LONGEST_QUESTION
            ? new Passage.Words((question + "\n" + answer).strip())
            : new Passage.Answer(question, answer));
  }

  private static boolean hasHeadings(List<List<String>> rows, List<Integer> columns) {
    return rows.size() > 1
        && cells(rows.get(0), columns).stream()
            .allMatch(
                cell ->
                    !cell.isEmpty()
                        && cell.length() <= LONGEST_HEADING
                        && !cell.matches("(?s)\\d.*|.*[:?]"));
  }

  private static long filled(List<String> row) {
    return row.stream().filter(cell -> !cell.isEmpty()).count();
  }

  private static List<String> cells(List<String> row, List<Integer> columns) {
    return columns.stream().map(column -> cell(row, column)).toList();
  }

  private static String cell(List<String> row, int column) {
    return column < row.size() ? row.get(column) : "";
  }
}
