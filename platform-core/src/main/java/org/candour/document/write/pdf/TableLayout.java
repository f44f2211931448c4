package org.candour.document.write.pdf;

import java.util.List;
import java.util.OptionalInt;

/**
 * How a {@link Passage.Table} is set: its widths, notes and emphasis. A table that is rebuilt from
 * its heads and rows loses this, but none of its words.
 */
public record TableLayout(List<Column> columns, List<Row> rows) {
  static final TableLayout AUTOMATIC = new TableLayout(List.of(), List.of());

  public TableLayout {
    columns = List.copyOf(columns);
    rows = List.copyOf(rows);
  }

  /** A column and its share of the table's width. The shares add up to 100. */
  public record Column(String head, int percent, boolean rightAligned) {
    public static Column left(String head, int percent) {
      return new Column(head, percent, false);
    }

    /** A column of short answers or page numbers. */
    public static Column right(String head, int percent) {
      return new Column(head, percent, true);
    }
  }

  /** How a row stands out. */
  public enum RowKind {
    PLAIN,
    /** White on navy, such as the incident in a chronology. */
    MARKED,
    /** Opens a group, as an agenda item does. Such a table has rules only between its groups. */
    GROUP
  }

  /** A row, whose first cell is its heading. */
  public record Row(RowKind kind, List<Cell> cells) {
    public Row {
      cells = List.copyOf(cells);
    }

    public static Row of(Cell... cells) {
      return new Row(RowKind.PLAIN, List.of(cells));
    }

    public Row marked() {
      return new Row(RowKind.MARKED, cells);
    }

    public Row openingGroup() {
      return new Row(RowKind.GROUP, cells);
    }

    public boolean isMarked() {
      return kind == RowKind.MARKED;
    }

    public boolean opensGroup() {
      return kind == RowKind.GROUP;
    }

    public List<String> texts() {
      return cells.stream().map(Cell::plain).toList();
    }
  }

  /** How a cell's text stands out. */
  public enum Emphasis {
    NONE,
    BOLD,
    /** Red: overdue, missing or not quorate. The words must say so too. */
    URGENT
  }

  /**
   * A cell. Its text or its note may be empty.
   *
   * @param note small print below the text, such as the age below a date
   * @param part the index of the booklet's part to which the text links
   */
  public record Cell(String text, String note, Emphasis emphasis, OptionalInt part) {
    public static Cell of(String text) {
      return new Cell(text, "", Emphasis.NONE, OptionalInt.empty());
    }

    public static Cell bold(String text) {
      return new Cell(text, "", Emphasis.BOLD, OptionalInt.empty());
    }

    public static Cell urgent(String text) {
      return new Cell(text, "", Emphasis.URGENT, OptionalInt.empty());
    }

    public Cell withNote(String below) {
      return new Cell(text, below, emphasis, part);
    }

    public Cell linkedTo(int index) {
      return new Cell(text, note, emphasis, OptionalInt.of(index));
    }

    public boolean isBold() {
      return emphasis != Emphasis.NONE;
    }

    public boolean isUrgent() {
      return emphasis == Emphasis.URGENT;
    }

    /** Returns the text, with the note on the next line. */
    public String plain() {
      return text.isEmpty() || note.isEmpty() ? text + note : text + "\n" + note;
    }
  }
}
