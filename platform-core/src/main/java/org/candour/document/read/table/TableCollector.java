package org.candour.document.read.table;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;

/** Collects the cells that a reader finds, and enforces the limits for every format. */
public final class TableCollector {
  public static final String COMMENTS = "Comments in the file are not read.";
  public static final String TRACKED_CHANGES =
      "The file has tracked changes. It is read as if they had all been accepted.";

  /** The most characters in one cell; Excel allows 32,767. */
  public static final int MAX_CELL_LENGTH = 1 << 20;

  private final TableLimits limits;
  private final List<Sheet> sheets = new ArrayList<>();
  private final Set<String> fileNotes = new LinkedHashSet<>();
  private final NavigableMap<Integer, Row> rows = new TreeMap<>();
  private final Set<Integer> hiddenColumns = new HashSet<>();
  private final Set<String> sheetNotes = new LinkedHashSet<>();
  private final List<Cell> cells = new ArrayList<>();
  private int unreadSheets;
  private long cellCount;
  private long characters;
  private boolean truncated;

  public TableCollector(TableLimits limits) {
    this.limits = limits;
  }

  /** Returns whether further rows of the current sheet would be ignored. */
  public boolean isFull() {
    return truncated || sheets.size() >= limits.sheets();
  }

  public void truncate() {
    truncated = true;
  }

  /** Returns whether a further sheet of this size would be within the limits. */
  boolean hasRoomFor(int rowCount, long moreCells, long moreCharacters) {
    return rowCount <= limits.rows()
        && cellCount + moreCells <= limits.cells()
        && characters + moreCharacters <= limits.characters();
  }

  void noteUnreadColumns() {
    noteOnSheet("Columns after " + Sheet.columnLetter(limits.columns() - 1) + " are not read.");
  }

  int maxColumns() {
    return limits.columns();
  }

  static void requireCellLength(int length) {
    if (length > MAX_CELL_LENGTH) {
      throw new TooLargeException();
    }
  }

  /** Sets a cell of the current row. */
  public void cell(int column, Cell cell) {
    if (column >= limits.columns()) {
      if (!cell.isBlank()) {
        noteUnreadColumns();
      }
    } else if (!cell.isBlank() || !cell.fill().isEmpty() || !cell.remarks().isEmpty()) {
      set(cells, column, cell);
    }
  }

  private static void set(List<Cell> row, int column, Cell cell) {
    while (row.size() <= column) {
      row.add(Cell.EMPTY);
    }
    row.set(column, cell);
  }

  public void endRow(int number, boolean hidden) {
    endRows(number, 1, hidden, List.of());
  }

  /** Ends the current row, which occurs {@code count} times in succession. */
  void endRows(int number, int count, boolean hidden, List<String> notes) {
    boolean blank = cells.stream().allMatch(Cell::isBlank);
    if (blank) {
      cells.forEach(cell -> sheetNotes.addAll(cell.remarks()));
    }
    for (int i = 0; i < count && !blank && !isFull(); i++) {
      cells.forEach(this::count);
      truncated = rows.size() >= limits.rows() || isOverBudget();
      if (!truncated) {
        rows.put(number + i, new Row(number + i, cells, hidden, notes));
      }
    }
    cells.clear();
  }

  private void count(Cell cell) {
    cellCount++;
    characters += cell.text().length();
  }

  private boolean isOverBudget() {
    return cellCount > limits.cells() || characters > limits.characters();
  }

  /** Hides a range of zero-based columns, inclusive. */
  void hideColumns(int first, int last) {
    for (int column = Math.max(0, first); column <= last && column < limits.columns(); column++) {
      hiddenColumns.add(column);
    }
  }

  /** Copies a merged cell into the rows that it spans. Call it after those rows have ended. */
  void mergeDown(int column, int firstRow, int lastRow) {
    Row first = rows.get(firstRow);
    if (first == null
        || lastRow <= firstRow
        || column < 0
        || first.cell(column).equals(Cell.EMPTY)) {
      return;
    }
    Cell copy = first.cell(column).mergedCopy();
    for (var below : rows.subMap(firstRow, false, lastRow, true).entrySet()) {
      count(copy);
      if (isOverBudget()) {
        truncated = true;
        return;
      }
      Row row = below.getValue();
      List<Cell> filled = new ArrayList<>(row.cells());
      set(filled, column, copy.remarked(row.cell(column).remarks()));
      below.setValue(new Row(row.number(), filled, row.hidden(), row.notes()));
    }
  }

  /** Continues a merged cell from the previous row into one that has just ended. */
  public void mergeWithAbove(int column, int row) {
    Integer above = rows.lowerKey(row);
    if (above != null) {
      mergeDown(column, above, row);
    }
  }

  void noteOnSheet(String note) {
    sheetNotes.add(note);
  }

  public void noteOnFile(String note) {
    fileNotes.add(note);
  }

  /** Ends a document's table, which has a number in place of a name. */
  public void endTable() {
    endSheet("Table " + (sheets.size() + unreadSheets + 1), false);
  }

  void endSheet(String name, boolean hidden) {
    if (sheets.size() < limits.sheets()) {
      sheets.add(
          new Sheet(
              name,
              hidden,
              List.copyOf(rows.values()),
              hiddenColumns,
              truncated,
              List.copyOf(sheetNotes)));
    } else {
      unreadSheets++;
    }
    rows.clear();
    cells.clear();
    hiddenColumns.clear();
    sheetNotes.clear();
    truncated = false;
  }

  public TableFile result() {
    return new TableFile(sheets, unreadSheets, List.copyOf(fileNotes));
  }

  /** Thrown when a single value or lookup table is too large to hold. */
  static final class TooLargeException extends RuntimeException {
    private static final long serialVersionUID = 1;
  }
}
