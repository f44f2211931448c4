package org.candour.application.common.imports;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.candour.document.read.table.Row;
import org.candour.document.read.table.Sheet;
import org.candour.domain.rule.Plural;

/**
 * Lists what an import does not understand in a sheet. A list can mark a leaver in any way, so the
 * user is asked about all of it.
 *
 * @param admitted the numbers of the rows that would give a person access
 */
record LeaverSigns(
    Sheet sheet,
    SheetLayout layout,
    List<ImportColumn> columns,
    Set<Integer> admitted,
    List<ImportRow> parsed) {
  private static final int MAX_ROWS_NAMED = 20;

  List<String> describe() {

    List<String> signs = new ArrayList<>();
    List<Row> body =
        sheet.rows().stream().filter(row -> row.number() > layout.headingRow()).toList();
    int width = sheet.width();
    for (int position = 0; position < width; position++) {
      int column = position;
      if (!layout.targets().containsKey(column)
          && body.stream().anyMatch(row -> !row.cell(column).isBlank())) {
        signs.add(
            (sheet.hiddenColumns().contains(column) ? "Hidden column " : "Column ")
                + Sheet.columnLetter(column)
                + (layout.heading(column).isEmpty() ? "" : ", “" + layout.heading(column) + "”,")
                + " is not imported.");
      }
    }
    boolean coloursDiffer = body.stream().map(LeaverSigns::colours).distinct().count() > 1;
    Map<String, List<Integer>> marked = new LinkedHashMap<>();
    for (Row row : sheet.rows()) {
      List<String> marks =
          admitted.contains(row.number()) ? marks(row, coloursDiffer) : caption(row);
      marks.forEach(
          mark -> marked.computeIfAbsent(mark, unused -> new ArrayList<>()).add(row.number()));
    }
    marked.forEach((mark, rows) -> signs.add(name(rows) + ": " + mark + "."));
    parsed.stream()
        .filter(row -> admitted.contains(row.number()))
        .forEach(
            row ->
                row.doubts()
                    .forEach(doubt -> signs.add("Row " + row.number() + ": " + doubt + ".")));
    signs.addAll(sheet.notes());
    return signs;
  }

  private static List<String> marks(Row row, boolean coloursDiffer) {
    List<String> marks = new ArrayList<>(coloursDiffer ? colours(row) : List.of());
    if (row.cells().stream().anyMatch(cell -> cell.struck() && !cell.isBlank())) {
      marks.add("partly struck through");
    }
    if (row.cells().stream().anyMatch(cell -> !cell.remarks().isEmpty())) {
      marks.add("a cell has a remark about how it was read");
    }
    if (row.hidden()) {
      marks.add("hidden in the file");
    }
    return marks;
  }

  private static List<String> colours(Row row) {
    return row.cells().stream()
        .map(FillColour::describe)
        .filter(fill -> !fill.isEmpty())
        .distinct()
        .toList();
  }

  /** Finds a title, subheading or key: a row that lacks what every record has. */
  private List<String> caption(Row row) {
    List<String> texts =
        IntStream.range(0, row.cells().size())
            .filter(column -> !sheet.hiddenColumns().contains(column))
            .mapToObj(column -> ImportRow.text(row.cell(column)))
            .filter(text -> !text.isEmpty())
            .distinct()
            .toList();
    if (row.hidden() || texts.isEmpty() || row.number() == layout.headingRow()) {
      return List.of();
    }
    boolean incomplete =
        columns.stream()
            .filter(ImportColumn::required)
            .flatMap(column -> layout.positionsOf(column.id()).stream())
            .anyMatch(
                at ->
                    row.cell(at).isBlank()
                        || ImportRow.text(row.cell(at)).equals(layout.heading(at)));
    return row.number() < layout.headingRow() || texts.size() == 1 || incomplete
        ? List.of(ImportRow.quote(String.join(" ", texts)) + " may be a heading or a note")
        : List.of();
  }

  private static String name(List<Integer> rows) {
    return Plural.choose(rows.size(), "Row ", "Rows ")
        + rows.stream().limit(MAX_ROWS_NAMED).map(String::valueOf).collect(Collectors.joining(", "))
        + (rows.size() > MAX_ROWS_NAMED ? " and " + (rows.size() - MAX_ROWS_NAMED) + " more" : "");
  }
}
