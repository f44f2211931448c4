package org.candour.application.cases.returns;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.candour.document.read.text.DocumentText;

/**
 * Writes what a box of a Word form holds as the text of an answer. A table is written with bars
 * between its cells, which survive being edited in a text field as tabs would not.
 */
final class BoxText {
  private BoxText() {}

  static String of(DocumentText.TableCell cell) {
    return cell.blocks().stream()
        .map(
            block -> block instanceof DocumentText.Table inner ? table(inner.rows()) : block.text())
        .filter(text -> !text.isEmpty())
        .collect(Collectors.joining("\n"))
        .strip();
  }

  /** A table starts at a row with text beyond its first cell, and lasts while rows have several. */
  static String of(List<List<String>> rows) {
    List<String> parts = new ArrayList<>();
    List<List<String>> table = new ArrayList<>();
    for (List<String> row : rows) {
      if (row.stream().allMatch(String::isBlank)) {
        continue;
      }
      if (row.stream().skip(1).anyMatch(cell -> !cell.isBlank() || !table.isEmpty())) {
        table.add(row);
      } else {
        parts.add(table(table));
        table.clear();
        parts.add(row.get(0));
      }
    }
    parts.add(table(table));
    parts.removeIf(String::isEmpty);
    return String.join("\n", parts).strip();
  }

  private static String table(List<List<String>> rows) {
    int width = rows.stream().mapToInt(List::size).max().orElse(0);
    List<String> filled =
        rows.stream().flatMap(List::stream).filter(cell -> !cell.isBlank()).toList();
    if (width < 2 || filled.size() < 2) {
      return String.join("\n", filled);
    }
    List<List<String>> lines = new ArrayList<>(rows);
    lines.add(1, Collections.nCopies(width, "---"));
    return lines.stream()
        .map(row -> line(row, width))
        .collect(Collectors.joining("\n", "\n", "\n"));
  }

  private static String line(List<String> row, int width) {
    return IntStream.range(0, width)
        .mapToObj(i -> i < row.size() ? row.get(i).replace("|", "\\|").replaceAll("\n+", "; ") : "")
        .collect(Collectors.joining(" | ", "| ", " |"));
  }
}
