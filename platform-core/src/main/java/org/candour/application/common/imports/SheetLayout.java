package org.candour.application.common.imports;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.candour.application.common.imports.ImportChoices.SheetChoice;
import org.candour.application.common.imports.ImportPreview.ColumnMatch;
import org.candour.document.read.table.Row;
import org.candour.document.read.table.Sheet;

/**
 * Where a sheet's headings are, and which of its columns feed which target columns.
 *
 * @param headingRow the row number, or 0 if there are no headings
 * @param headings by zero-based position
 * @param targets the target column's id by position
 */
record SheetLayout(
    int headingRow, List<String> headings, SortedMap<Integer, String> targets, boolean remembered) {
  /** The number of rows that are searched for headings. */
  static final int FIRST_ROWS = 25;

  /** Applies the user's choice, or else a remembered one, or else matches by heading. */
  static SheetLayout of(
      Sheet sheet, List<ImportColumn> columns, SheetChoice choice, RememberedChoices remembered) {
    SheetLayout found =
        choice
            .headingRow()
            .map(number -> atRowNumber(number, sheet, columns, remembered))
            .orElseGet(() -> bestMatch(sheet, columns, remembered));
    return choice.columns().map(chosen -> found.with(chosen, sheet, columns)).orElse(found);
  }

  private static SheetLayout atRowNumber(
      int number, Sheet sheet, List<ImportColumn> columns, RememberedChoices remembered) {
    return sheet.rows().stream()
        .filter(row -> row.number() == number)
        .findFirst()
        .map(row -> at(row, sheet, columns, remembered))
        .orElseGet(SheetLayout::withoutHeadings);
  }

  private static SheetLayout bestMatch(
      Sheet sheet, List<ImportColumn> columns, RememberedChoices remembered) {
    return sheet.rows().stream()
        .limit(FIRST_ROWS)
        .filter(row -> !row.hidden())
        .map(row -> at(row, sheet, columns, remembered))
        .filter(SheetLayout::couldBeHeadings)
        .max(
            Comparator.comparing(SheetLayout::remembered)
                .thenComparing(layout -> layout.missing(columns).isEmpty())
                .thenComparing(layout -> layout.targets().size())
                .thenComparing(layout -> layout.targets().isEmpty() ? layout.width() : 0))
        .orElseGet(SheetLayout::withoutHeadings);
  }

  private static SheetLayout withoutHeadings() {
    return new SheetLayout(0, List.of(), new TreeMap<>(), false);
  }

  /** A row with a date or number in it is data, unless several of its cells match columns. */
  private boolean couldBeHeadings() {
    return remembered
        || targets.size() > 1
        || headings.stream()
            .noneMatch(text -> !text.isEmpty() && Character.isDigit(text.charAt(0)));
  }

  private long width() {
    return headings.stream().filter(heading -> !heading.isEmpty()).count();
  }

  private static SheetLayout at(
      Row row, Sheet sheet, List<ImportColumn> columns, RememberedChoices remembered) {
    List<String> headings = headingsIn(row);
    SheetLayout guessed =
        new SheetLayout(row.number(), headings, guess(row, sheet, columns), false);
    return remembered
        .columns(guessed.letteredHeadings())
        .map(earlier -> guessed.with(earlier, sheet, columns).targets())
        .map(
            earlier -> {
              // a column that has since been hidden needs a new decision
              earlier.keySet().removeAll(sheet.hiddenColumns());
              return new SheetLayout(row.number(), headings, earlier, true);
            })
        .orElse(guessed);
  }

  static List<String> headingsIn(Row row) {
    return row.cells().stream().map(cell -> ImportRow.excerpt(ImportRow.text(cell))).toList();
  }

  /** Gives each target column its best heading, so that "Date of contact" beats "Date of birth". */
  private static SortedMap<Integer, String> guess(
      Row row, Sheet sheet, List<ImportColumn> columns) {
    record Candidate(int rank, int position, String target) {}
    List<Candidate> candidates = new ArrayList<>();
    for (int position = 0; position < row.cells().size(); position++) {
      String heading = ImportColumn.normalise(row.cell(position).text());
      if (!heading.isEmpty() && !sheet.hiddenColumns().contains(position)) {
        for (ImportColumn column : columns) {
          candidates.add(new Candidate(column.rank(heading), position, column.id()));
        }
      }
    }
    candidates.removeIf(candidate -> candidate.rank() < 0);
    candidates.sort(Comparator.comparingInt(Candidate::rank));
    SortedMap<Integer, String> targets = new TreeMap<>();
    for (Candidate candidate : candidates) {
      if (!targets.containsValue(candidate.target())) {
        targets.putIfAbsent(candidate.position(), candidate.target());
      }
    }
    return targets;
  }

  private SheetLayout with(Map<String, String> chosen, Sheet sheet, List<ImportColumn> columns) {
    SortedMap<Integer, String> matched = new TreeMap<>();
    int width = sheet.width();
    for (int position = 0; position < width; position++) {
      String target = chosen.getOrDefault(Sheet.columnLetter(position), "");
      if (columns.stream().anyMatch(column -> column.id().equals(target))) {
        matched.put(position, target);
      }
    }
    return new SheetLayout(headingRow, headings, matched, remembered && matched.equals(targets));
  }

  String heading(int position) {
    return position < headings.size() ? headings.get(position) : "";
  }

  List<String> letteredHeadings() {
    return IntStream.range(0, headings.size())
        .mapToObj(position -> Sheet.columnLetter(position) + " " + headings.get(position))
        .toList();
  }

  List<Integer> positionsOf(String target) {
    List<Integer> positions = new ArrayList<>();
    targets.forEach(
        (position, id) -> {
          if (id.equals(target)) {
            positions.add(position);
          }
        });
    return positions;
  }

  /** Returns the required columns that nothing is matched to. */
  List<ImportColumn> missing(List<ImportColumn> columns) {
    return columns.stream()
        .filter(column -> column.required() && !targets.containsValue(column.id()))
        .toList();
  }

  /** Describes every column that has a heading or any text below the headings. */
  List<ColumnMatch> describe(Sheet sheet) {
    List<ColumnMatch> matches = new ArrayList<>();
    int width = sheet.width();
    for (int position = 0; position < width; position++) {
      int column = position;
      List<Row> filled =
          sheet.rows().stream()
              .filter(row -> row.number() > headingRow && !row.cell(column).isBlank())
              .toList();
      Optional<Row> example =
          filled.stream()
              .filter(row -> !row.hidden())
              .findFirst()
              .filter(row -> !sheet.hidden() && !sheet.hiddenColumns().contains(column));
      if (!filled.isEmpty() || !heading(column).isEmpty()) {
        matches.add(
            new ColumnMatch(
                Sheet.columnLetter(column),
                heading(column),
                example.map(row -> ImportRow.excerpt(ImportRow.text(row.cell(column)))).orElse(""),
                sheet.hiddenColumns().contains(column),
                targets.getOrDefault(column, "")));
      }
    }
    return matches;
  }
}
