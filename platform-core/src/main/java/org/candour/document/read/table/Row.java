package org.candour.document.read.table;

import java.io.Serializable;
import java.util.List;

/**
 * A row with text in at least one cell.
 *
 * @param number the one-based number that a spreadsheet shows
 * @param hidden whether it is hidden or filtered out
 * @param notes what the reader had to guess about this row, as sentences for the user
 */
public record Row(int number, List<Cell> cells, boolean hidden, List<String> notes)
    implements Serializable {
  public Row {
    cells = List.copyOf(cells);
    notes = List.copyOf(notes);
  }

  /** Returns the cell in a zero-based column, which is empty beyond the end of the row. */
  public Cell cell(int column) {
    return column < cells.size() ? cells.get(column) : Cell.EMPTY;
  }
}
