package org.candour.document.write.pdf;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.candour.document.read.text.DocumentText;

/** Turns the text and tables of a file into passages that fit an upright A4 page. */
final class SimplifiedLayout {
  private static final int LONGEST_COLUMN_HEADING = 60;
  private static final int LONGEST_HEADING = 300;

  private final List<Passage> passages = new ArrayList<>();
  private int innerTables;

  private SimplifiedLayout() {}

  static List<Passage> of(DocumentText text) {
    SimplifiedLayout layout = new SimplifiedLayout();
    text.blocks().forEach(layout::add);
    return FittedTables.in(layout.passages);
  }

  private void add(DocumentText.Block block) {
    if (block instanceof DocumentText.Table table) {
      addTable(table);
    } else if (block instanceof DocumentText.Heading && block.text().length() <= LONGEST_HEADING) {
      passages.add(new Passage.Heading(block.text()));
    } else if (!block.text().isEmpty()) {
      passages.add(new Passage.Words(block.text()));
    }
  }

  /** A table inside a cell follows the outer table, where it has the whole width of the page. */
  private void addTable(DocumentText.Table table) {
    List<Integer> used =
        table.cells().stream().flatMap(row -> filled(row).stream()).distinct().sorted().toList();
    Map<String, DocumentText.Block> inner = new LinkedHashMap<>();
    List<List<String>> rows = new ArrayList<>();
    for (List<DocumentText.TableCell> row : table.cells()) {
      List<Integer> filled = filled(row);
      if (filled.isEmpty()) {
        continue;
      }
      if (rows.isEmpty() && filled.equals(used.subList(0, 1))) { // a title, or a box around text
        row.get(used.get(0)).blocks().forEach(this::add);
      } else {
        rows.add(
            used.stream()
                .map(column -> column < row.size() ? text(row.get(column), inner) : "")
                .toList());
      }
    }
    if (hasHeadings(rows)) {
      passages.add(new Passage.Table("", rows.get(0), rows.subList(1, rows.size())));
    } else if (!rows.isEmpty()) {
      passages.add(new Passage.Table("", Collections.nCopies(used.size(), ""), rows));
    }
    inner.forEach(
        (name, block) -> {
          passages.add(new Passage.Subheading(name));
          add(block);
        });
  }

  private String text(DocumentText.TableCell cell, Map<String, DocumentText.Block> inner) {
    List<String> lines = new ArrayList<>();
    for (DocumentText.Block block : cell.blocks()) {
      if (block.text().isEmpty()) {
        continue;
      }
      if (block instanceof DocumentText.Table) {
        String name = "Inner table " + ++innerTables;
        inner.put(name, block);
        lines.add("[" + name + " is printed below]");
      } else {
        lines.add(block.text());
      }
    }
    return String.join("\n", lines);
  }

  /** Whether to repeat the first row on each page. Either way, every cell keeps its place. */
  private static boolean hasHeadings(List<List<String>> rows) {
    return rows.size() > 1
        && rows.get(0).size() > 2
        && rows.get(0).stream()
            .allMatch(
                cell ->
                    !cell.isEmpty()
                        && cell.length() <= LONGEST_COLUMN_HEADING
                        && !Character.isDigit(cell.charAt(0)));
  }

  private static List<Integer> filled(List<DocumentText.TableCell> row) {
    return IntStream.range(0, row.size())
        .filter(column -> !row.get(column).text().isEmpty())
        .boxed()
        .toList();
  }
}
