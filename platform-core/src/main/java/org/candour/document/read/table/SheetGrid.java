package org.candour.document.read.table;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.poi.ss.util.CellAddress;
import org.apache.poi.ss.util.CellRangeAddress;
import org.candour.document.read.visible.VisibleText;

/**
 * Holds a worksheet until its end, because files store merges, conditional formats and drawings
 * after the cells that they hide. Rows and columns count from zero.
 */
final class SheetGrid {
  /** The points in Excel's unit of column width. */
  static final double CHARACTER_WIDTH = 5.25;

  /** A place that is some points right of and below the corner of a cell. */
  record Corner(int row, double down, int column, double right) {
    Corner plus(double height, double width) {
      return new Corner(row, down + height, column, right + width);
    }
  }

  private record Shape(Corner from, Corner to) {}

  private record RuleRange(CellRangeAddress range, ConditionalRule rule) {}

  /** A row with content, and what lies over its cells. */
  private static final class Line {
    final List<StoredCell> cells;
    final BitSet covered = new BitSet();
    final Map<Integer, Double> mergedWidths = new HashMap<>();
    final BitSet underMerge = new BitSet();

    Line(List<StoredCell> cells) {
      this.cells = cells;
    }
  }

  final SheetAxis rows = new SheetAxis(15);
  final SheetAxis columns = new SheetAxis(48);
  private final TableCollector tables;
  private final NavigableMap<Integer, Line> lines = new TreeMap<>();
  private final List<StoredCell> open = new ArrayList<>();
  private final Map<CellAddress, Set<String>> remarks = new TreeMap<>();
  private final List<CellRangeAddress> merges = new ArrayList<>();
  private final List<Shape> shapes = new ArrayList<>();
  private final List<RuleRange> rules = new ArrayList<>();
  private final List<XlsxTable> styledTables = new ArrayList<>();
  private long cellCount;
  private long characters;
  private int width;
  private boolean full;
  private boolean zerosHidden;

  SheetGrid(TableCollector tables) {
    this.tables = tables;
  }

  boolean isFull() {
    return full || tables.isFull();
  }

  /** Sets a cell of the current row. */
  void cell(int column, StoredCell cell) {
    if (column < tables.maxColumns()) {
      while (open.size() <= column) {
        open.add(StoredCell.EMPTY);
      }
      open.set(column, cell);
    } else if (!cell.isBlank()) {
      tables.noteUnreadColumns();
    }
  }

  /** Ends the current row, which occurs {@code count} times in succession. */
  void endRows(int row, int count) {
    while (!open.isEmpty() && isBare(open.size() - 1, row)) {
      open.remove(open.size() - 1);
    }
    List<StoredCell> cells = List.copyOf(open);
    open.clear();
    if (cells.stream().allMatch(StoredCell::isBlank)) {
      return;
    }
    width = Math.max(width, cells.size());
    for (int i = 0; i < count && !isFull(); i++) {
      cellCount += cells.size();
      characters += cells.stream().mapToLong(cell -> cell.text().length()).sum();
      full = !tables.hasRoomFor(lines.size() + 1, cellCount, characters);
      if (!full) {
        lines.put(row + i, new Line(cells));
      }
    }
  }

  private boolean isBare(int column, int row) {
    return open.get(column).isBlank()
        && open.get(column).format().paper() == null
        && inherited(row, column).paper() == null;
  }

  /** Returns the format of a cell that has none of its own. */
  CellFormat inherited(int row, int column) {
    return rows.format(row).equals(CellFormat.NONE) ? columns.format(column) : rows.format(row);
  }

  StoredCell at(int row, int column) {
    Line line = lines.get(row);
    return line == null || column >= line.cells.size() ? StoredCell.EMPTY : line.cells.get(column);
  }

  Optional<StoredCell> ifRead(int row, int column) {
    return row < 0
            || column < 0
            || column >= tables.maxColumns()
            || (full && lines.ceilingKey(row) == null)
        ? Optional.empty()
        : Optional.of(at(row, column));
  }

  void remark(String sentence) {
    tables.noteOnSheet(sentence);
  }

  void remark(int row, int column, String sentence) {
    remarks
        .computeIfAbsent(new CellAddress(row, column), unused -> new LinkedHashSet<>())
        .add(sentence);
  }

  void merge(CellRangeAddress range) {
    merges.add(range);
  }

  /** Adds a picture or filled shape, which hides what is under it. */
  void cover(Corner from, Corner to) {
    shapes.add(new Shape(from, to));
  }

  /** Adds a rule, which gives way to those added before it. */
  void rule(List<CellRangeAddress> ranges, ConditionalRule rule) {
    ranges.forEach(range -> rules.add(new RuleRange(range, rule)));
  }

  void table(XlsxTable table) {
    styledTables.add(table);
  }

  void hideZeros() {
    zerosHidden = true;
  }

  /** Passes what can be seen to the collector. */
  void end(String name, boolean hidden, CellPainter painter) {
    merges.forEach(this::markMerged);
    shapes.forEach(this::markCovered);
    lines.forEach((row, line) -> paint(row, line, painter));
    remarks.values().forEach(unplaced -> unplaced.forEach(tables::noteOnSheet));
    merges.forEach(
        range ->
            tables.mergeDown(
                range.getFirstColumn(), range.getFirstRow() + 1, range.getLastRow() + 1));
    IntStream.range(0, tables.maxColumns())
        .filter(columns::isHidden)
        .forEach(column -> tables.hideColumns(column, column));
    if (full) {
      tables.truncate();
    }
    tables.endSheet(name, hidden);
  }

  private Map<Integer, Line> linesIn(int first, int last) {
    return last < first ? Map.of() : lines.subMap(first, true, last, true);
  }

  private IntStream columnsIn(int first, int last) {
    return IntStream.rangeClosed(Math.max(0, first), Math.min(last, tables.maxColumns() - 1));
  }

  private void markMerged(CellRangeAddress range) {
    int[] spanned = columnsIn(range.getFirstColumn(), range.getLastColumn()).toArray();
    linesIn(range.getFirstRow(), range.getLastRow())
        .forEach(
            (row, line) -> {
              for (int column : spanned) {
                if (row == range.getFirstRow() && column == range.getFirstColumn()) {
                  line.mergedWidths.put(
                      column, Arrays.stream(spanned).mapToDouble(columns::size).sum());
                } else if (!at(row, column).isBlank()) {
                  line.underMerge.set(column);
                  remark(range.getFirstRow(), range.getFirstColumn(), SheetRemarks.UNDER_MERGE);
                }
              }
            });
  }

  private void markCovered(Shape shape) {
    int top = rows.firstCovered(shape.from().row(), shape.from().down());
    int bottom = rows.lastCovered(shape.to().row(), shape.to().down());
    int left = columns.firstCovered(shape.from().column(), shape.from().right());
    int right = columns.lastCovered(shape.to().column(), shape.to().right());
    if (top <= bottom && left <= right) {
      CellRangeAddress area = new CellRangeAddress(top, bottom, left, right);
      Stream.concat(Stream.of(area), merges.stream().filter(area::intersects))
          .forEach(this::markCovered);
    }
  }

  private void markCovered(CellRangeAddress range) {
    for (Line line : linesIn(range.getFirstRow(), range.getLastRow()).values()) {
      columnsIn(range.getFirstColumn(), range.getLastColumn()).forEach(line.covered::set);
    }
  }

  private void paint(int row, Line line, CellPainter painter) {
    List<RuleRange> inRow = rules.stream().filter(rule -> rule.range().containsRow(row)).toList();
    for (int column = 0; column < width; column++) {
      StoredCell stored = at(row, column);
      if (stored.equals(StoredCell.EMPTY) || line.underMerge.get(column)) {
        stored = StoredCell.of(List.of(), inherited(row, column));
      }
      Cell cell =
          painter.paint(
              stored,
              tableFormat(row, column),
              outcomes(inRow, stored, row, column),
              line.mergedWidths.getOrDefault(column, columns.size(column)));
      if (!cell.isBlank() && isCovered(line, row, column)) {
        cell = cell.withheld(SheetRemarks.COVERED);
      } else if (zerosHidden && stored.number() != null && stored.number() == 0) {
        cell = cell.withheld(VisibleText.CONCEALED);
      }
      Set<String> said = remarks.remove(new CellAddress(row, column));
      tables.cell(column, said == null ? cell : cell.remarked(said));
    }
    tables.endRow(row + 1, rows.isHidden(row));
  }

  /** Text that is not wrapped runs on over empty cells, where a shape may cover it too. */
  private boolean isCovered(Line line, int row, int column) {
    int covered = line.covered.nextSetBit(column);
    StoredCell cell = at(row, column);
    if (covered <= column
        || line.mergedWidths.containsKey(column)
        || cell.format().traits().contains(CellFormat.Trait.WRAPPED)) {
      return covered == column;
    }
    return covered <= columns.lastCovered(column, cell.text().length() * CHARACTER_WIDTH)
        && columnsIn(column + 1, covered).allMatch(next -> at(row, next).isBlank());
  }

  private CellFormat tableFormat(int row, int column) {
    for (XlsxTable table : styledTables) {
      if (table.range().isInRange(row, column)) {
        return table.format(row, column);
      }
    }
    return CellFormat.NONE;
  }

  private List<CellFormat> outcomes(List<RuleRange> inRow, StoredCell stored, int row, int column) {
    if (inRow.isEmpty() && stored.rules().isEmpty()) {
      return List.of(CellFormat.NONE);
    }
    List<ConditionalRule> own =
        inRow.stream()
            .filter(rule -> rule.range().containsColumn(column))
            .map(RuleRange::rule)
            .toList();
    List<CellFormat> outcomes =
        ConditionalRule.outcomes(own.isEmpty() ? stored.rules() : own, this, row, column);
    if (outcomes.size() > 1 || (stored.isBlank() && outcomes.get(0).paper() != null)) {
      remark(SheetRemarks.CONDITIONAL);
    }
    return outcomes;
  }
}
