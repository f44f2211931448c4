package org.candour.document.read.text;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.candour.document.read.text.DocumentText.TableCell;

/**
 * Lines up the rows of a table. When a border is moved in one row, a word processor adds a narrow
 * column that cells span, so a value and its heading may start in different columns.
 */
final class SpannedColumns {

  private static final TableCell EMPTY = new TableCell(List.of(), "", false);

  private record Place(int row, int column) {}

  private final Set<Place> spanned = new HashSet<>();

  /** Returns a cell for a place that the cell before it spans. */
  TableCell span(int row, int column) {
    spanned.add(new Place(row, column));
    return EMPTY;
  }

  /** Joins neighbouring columns unless some row starts a cell in each. */
  List<List<TableCell>> joined(List<List<TableCell>> rows) {
    if (spanned.isEmpty()) {
      return rows;
    }
    // For each column, the nearest earlier one in which the same row also starts a cell.
    NavigableMap<Integer, Integer> nearest = new TreeMap<>();
    for (int row = 0; row < rows.size(); row++) {
      int previous = 0;
      for (int column = 1; column < rows.get(row).size(); column++) {
        if (!spanned.contains(new Place(row, column))) {
          nearest.merge(column, previous, Math::max);
          previous = column;
        }
      }
    }
    BitSet firsts = new BitSet();
    firsts.set(0);
    nearest.forEach((column, previous) -> firsts.set(column, previous >= firsts.length() - 1));
    return IntStream.range(0, rows.size())
        .mapToObj(row -> joined(rows.get(row), row, firsts))
        .toList();
  }

  private List<TableCell> joined(List<TableCell> cells, int row, BitSet firsts) {
    List<TableCell> joined = new ArrayList<>();
    for (int column = 0; column < cells.size(); column++) {
      if (firsts.get(column)) {
        joined.add(cells.get(column));
      } else if (!spanned.contains(new Place(row, column))) {
        joined.set(joined.size() - 1, cells.get(column));
      }
    }
    return joined;
  }
}
