package org.candour.document.read.table;

import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.apache.poi.ss.usermodel.DateUtil;
import org.apache.poi.ss.util.CellReference;
import org.candour.document.read.office.ExcelText;
import org.candour.document.read.table.StoredCell.Run;

/** Reads the rows, columns and cells of an .xlsx worksheet as they stream past. */
final class XlsxCells {
  private static final Set<String> CELL_PARTS = Set.of("v", "f", "is", XmlElement.TEXT);
  private final XlsxStyles styles;
  private final List<List<Run>> strings;
  private final NumberFormatter numbers;
  private final SheetGrid grid;
  private int row = -1;
  private int column = -1;

  XlsxCells(XlsxStyles styles, List<List<Run>> strings, NumberFormatter numbers, SheetGrid grid) {
    this.styles = styles;
    this.strings = strings;
    this.numbers = numbers;
    this.grid = grid;
  }

  static List<Run> runs(XmlElement string, XlsxStyles styles) {
    List<Run> runs = new ArrayList<>();
    for (XmlElement part : string.content()) {
      switch (part.name()) {
        case "t" -> runs.add(new Run(ExcelText.unescape(part.text()), CellFormat.NONE));
        case "r" ->
            runs.add(
                new Run(
                    ExcelText.unescape(part.child("t").text()), styles.font(part.child("rPr"))));
        case "phoneticPr", XmlElement.TEXT -> {}
        default ->
            runs.add(new Run("", CellFormat.NONE.with(CellFormat.Trait.NOT_UNDERSTOOD, true)));
      }
    }
    return List.copyOf(runs);
  }

  /** Returns whether the element has been dealt with. */
  boolean consume(XmlElement element) {
    switch (element.parent().name() + "/" + element.name()) {
      case "worksheet/sheetFormatPr" -> {
        double height = element.decimal("defaultRowHeight", 0);
        grid.rows.usualSize(
            height > 0 && element.flag("customHeight", false) ? height : grid.rows.usualSize());
        grid.columns.usualSize(width(element, "defaultColWidth"));
      }
      case "cols/col" ->
          grid.columns.set(
              element.integer("min", 0) - 1,
              element.integer("max", 0) - 1,
              element.flag("hidden", false) ? 0 : width(element, "width"),
              styles.cell(element.integer("style", 0)));
      case "row/c" -> {
        if (!grid.isFull()) {
          readCell(element);
        }
      }
      case "sheetData/row" -> {
        if (!grid.isFull()) {
          endRow(element);
        }
      }
      default -> {
        return false;
      }
    }
    return true;
  }

  private double width(XmlElement element, String attribute) {
    return element.has(attribute)
        ? element.decimal(attribute, 0) * SheetGrid.CHARACTER_WIDTH
        : grid.columns.usualSize();
  }

  private void startRow(XmlElement element) {
    if (column < 0) {
      row = element.integer("r", row + 2) - 1;
      grid.rows.set(
          row,
          row,
          element.flag("hidden", false) ? 0 : element.decimal("ht", grid.rows.usualSize()),
          element.flag("customFormat", false)
              ? styles.cell(element.integer("s", 0))
              : CellFormat.NONE);
    }
  }

  private void endRow(XmlElement element) {
    startRow(element);
    if (!element.children().isEmpty()) {
      grid.remark(SheetRemarks.UNKNOWN);
    }
    grid.endRows(row, 1);
    column = -1;
  }

  private void readCell(XmlElement cell) {
    startRow(cell.parent());
    String reference = cell.get("r");
    int letters = (int) reference.chars().takeWhile(Character::isLetter).limit(4).count();
    column =
        letters == 0
            ? column + 1
            : CellReference.convertColStringToIndex(reference.substring(0, letters));
    if (cell.has("vm")
        || !cell.content().stream().allMatch(part -> CELL_PARTS.contains(part.name()))) {
      grid.remark(row, column, SheetRemarks.UNKNOWN);
    }
    grid.cell(
        column, content(cell, cell.has("s") ? styles.cell(cell.integer("s", 0)) : unstyled()));
  }

  /**
   * Excel gives such a cell the default style, but other programs may hide it with its row's or
   * column's.
   */
  private CellFormat unstyled() {
    CellFormat inherited = grid.inherited(row, column);
    return inherited.appearance(Double.MAX_VALUE).isLegible() ? styles.cell(0) : inherited;
  }

  private StoredCell content(XmlElement cell, CellFormat format) {
    if (cell.child("is").exists()) {
      return StoredCell.of(runs(cell.child("is"), styles), format);
    }
    String stored = cell.child("v").text();
    if (!cell.child("v").exists() || (stored.isEmpty() && !cell.get("t").equals("str"))) {
      return cell.child("f").exists()
          ? StoredCell.of(Cell.NO_RESULT, format)
          : StoredCell.of(List.of(), format);
    }
    return switch (cell.get("t")) {
      case "", "n" -> StoredCell.of(Double.parseDouble(stored), format);
      case "d" -> StoredCell.of(serial(stored.replace("Z", "")), format);
      case "s" -> StoredCell.of(strings.get(Integer.parseInt(stored.strip())), format);
      case "b" -> StoredCell.of(stored.matches("0|false") ? "FALSE" : "TRUE", format);
      default -> StoredCell.of(ExcelText.unescape(stored), format);
    };
  }

  /** Converts the ISO date of a Strict Open XML workbook. */
  private double serial(String iso) {
    if (!iso.contains("-")) {
      return LocalTime.parse(iso.replaceFirst("^T", "").replaceFirst("\\..*", "")).toSecondOfDay()
          / (double) DateUtil.SECONDS_PER_DAY;
    }
    return numbers.serial(
        iso.contains("T")
            ? LocalDateTime.parse(iso.replaceFirst("(\\.\\d{3})\\d+", "$1"))
            : LocalDate.parse(iso).atStartOfDay());
  }
}
