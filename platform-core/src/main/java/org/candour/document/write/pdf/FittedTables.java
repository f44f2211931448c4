package org.candour.document.write.pdf;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;

/** Fits tables to upright A4. A wide one is printed in pieces that each repeat its first column. */
public final class FittedTables {
  private static final int MAX_UNBROKEN_LINES = 30;
  private static final int LONG_CELL = 600;
  private static final int LINE = 70;

  private FittedTables() {}

  public static List<Passage> in(List<Passage> passages) {
    List<Passage> fitted = new ArrayList<>();
    for (Passage passage : passages) {
      if (passage instanceof Passage.Table table && table.layout().columns().isEmpty()) {
        addPieces(table, fitted);
      } else if (passage instanceof Passage.Panel panel) {
        fitted.add(new Passage.Panel(panel.title(), panel.detail(), in(panel.passages())));
      } else if (passage instanceof Passage.Labelled labelled) {
        List<Passage.Labelled.Row> rows =
            labelled.rows().stream()
                .map(
                    row ->
                        new Passage.Labelled.Row(
                            row.label(), row.bold(), row.note(), row.urgent(), in(row.passages())))
                .toList();
        fitted.add(new Passage.Labelled(labelled.heading(), labelled.detail(), rows));
      } else {
        fitted.add(passage);
      }
    }
    return fitted;
  }

  private static void addPieces(Passage.Table table, List<Passage> fitted) {
    List<List<Integer>> pieces = ColumnWidths.pieces(table);
    for (int i = 0; i < pieces.size(); i++) {
      List<Integer> columns = pieces.get(i);
      if (i > 0) {
        fitted.add(
            new Passage.Words(
                "More columns of the same table (part " + (i + 1) + " of " + pieces.size() + "):"));
      }
      List<String> heads = columns.stream().map(table.heads()::get).toList();
      List<List<String>> rows = new ArrayList<>();
      // Heads are an ordinary row if they are all that an author gave, or too tall to repeat.
      if ((table.name().isEmpty() && table.rows().isEmpty()) || !staysOnOnePage(heads)) {
        rows.add(heads);
        heads = Collections.nCopies(heads.size(), "");
      }
      IntStream.range(0, table.rows().size())
          .forEach(
              row -> rows.add(columns.stream().map(column -> table.cell(row, column)).toList()));
      fitted.add(new Passage.Table(table.name(), heads, rows, table.totalled()));
    }
  }

  /**
   * Whether a row is short enough to keep whole. Word cuts off a taller one unless it may split.
   */
  static boolean staysOnOnePage(List<String> row) {
    return row.stream()
        .allMatch(
            cell ->
                cell.length() < LONG_CELL
                    && cell.lines().mapToInt(line -> 1 + line.length() * row.size() / LINE).sum()
                        <= MAX_UNBROKEN_LINES);
  }
}
