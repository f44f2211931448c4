package org.candour.document.read.table;

import static org.candour.document.read.table.OpenDocumentStyles.CELL;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.poi.hssf.record.PaletteRecord;
import org.apache.poi.ss.util.CellRangeAddress;
import org.candour.document.read.office.ZipContainer;
import org.candour.document.read.table.StoredCell.Run;

/**
 * Reads an .ods file as a stream; POI does not support OpenDocument. The file stores each cell's
 * displayed text, so numbers need no formatting.
 */
final class OpenDocumentHandler {
  private static final int MAX_ROW = 1 << 24;
  private static final String STYLE = "style-name";
  private static final String CELL_STYLE = "default-cell-style-name";

  private final TableCollector tables;
  private final OpenDocumentStyles styles = new OpenDocumentStyles();
  private final CellPainter painter =
      new CellPainter(new NumberFormatter(false), new PaletteRecord());
  private final List<String> columnStyles = new ArrayList<>();
  private final Map<String, List<ConditionalRule>> styleRules = new HashMap<>();
  private SheetGrid grid;
  private int row;
  private int column;

  private OpenDocumentHandler(TableCollector tables) {
    this.tables = tables;
    grid = new SheetGrid(tables);
  }

  static void read(ZipContainer zip, TableCollector tables) throws IOException {
    OpenDocumentHandler handler = new OpenDocumentHandler(tables);
    XmlElement.read(zip, "styles.xml", handler::consume);
    XmlElement.read(zip, "content.xml", handler::consume);
  }

  private OdsOverlays overlays() {
    return new OdsOverlays(styles, grid);
  }

  private boolean consume(XmlElement element) {
    switch (element.name()) {
      case "font-face-decls", "styles", "automatic-styles", "master-styles" ->
          styles.addAll(element);
      case "change-info" -> tables.noteOnFile(TableCollector.TRACKED_CHANGES);
      case "binary-data", "cell-content-change" -> {}
      default -> {
        return tableOf(element).parent().name().equals("spreadsheet") && consumeInSheet(element);
      }
    }
    return true;
  }

  private static XmlElement tableOf(XmlElement element) {
    return !element.exists() || element.name().equals("table")
        ? element
        : tableOf(element.parent());
  }

  private boolean consumeInSheet(XmlElement element) {
    switch (element.name()) {
      case "table-column" -> readColumn(element);
      case CELL, "covered-table-cell" -> {
        if (!grid.isFull()) {
          readCell(element);
        }
      }
      case "table-row" -> endRow(element);
      case "table" -> endSheet(element);
      default -> {
        return false;
      }
    }
    return true;
  }

  private static int count(XmlElement element, String attribute) {
    return Math.max(1, Math.min(MAX_ROW, element.integer(attribute, 1)));
  }

  private double size(XmlElement band, String property, SheetAxis axis) {
    return band.get("visibility").matches("collapse|filter")
        ? 0
        : OpenDocumentStyles.points(
            styles.property(band.name(), band.get(STYLE), property), axis.usualSize());
  }

  private void readColumn(XmlElement element) {
    int first = columnStyles.size();
    columnStyles.addAll(
        Collections.nCopies(
            Math.min(tables.maxColumns() - first, count(element, "number-columns-repeated")),
            element.get(CELL_STYLE)));
    grid.columns.set(
        first,
        columnStyles.size() - 1,
        size(element, "column-width", grid.columns),
        CellFormat.NONE);
  }

  private void readCell(XmlElement cell) {
    int end = Math.min(tables.maxColumns() + 1, column + count(cell, "number-columns-repeated"));
    int down = count(cell, "number-rows-spanned");
    int across = count(cell, "number-columns-spanned");
    if (down > 1 || across > 1) {
      grid.merge(new CellRangeAddress(row, row + down - 1, column, column + across - 1));
    }
    List<Run> runs = paragraphs(cell);
    if (cell.name().equals(CELL)) {
      for (int at = column; at < end; at++) {
        grid.cell(at, stored(cell, runs, styleOf(cell, at)));
      }
    } else if (!runs.isEmpty()) {
      grid.cell(column, StoredCell.of(runs, CellFormat.NONE.with(CellFormat.Trait.HIDDEN, true)));
    }
    column = Math.min(tables.maxColumns(), end);
  }

  private String styleOf(XmlElement cell, int at) {
    if (cell.has(STYLE)) {
      return cell.get(STYLE);
    }
    if (cell.parent().has(CELL_STYLE)) {
      return cell.parent().get(CELL_STYLE);
    }
    return at < columnStyles.size() && !columnStyles.get(at).isEmpty()
        ? columnStyles.get(at)
        : "Default";
  }

  private StoredCell stored(XmlElement cell, List<Run> runs, String style) {
    Double number = OpenDocumentStyles.number(cell);
    if (runs.isEmpty()
        && number == null
        && !cell.has("string-value")
        && !cell.has("boolean-value")) {
      return StoredCell.of(runs, styles.cell(style));
    }
    XmlElement data = styles.dataStyle(style, number);
    String date = OpenDocumentStyles.isoDate(data, cell);
    boolean hidden =
        (runs.isEmpty() && cell.child("p").exists())
            || (tableOf(cell).flag("protected", false)
                && styles.property(CELL, style, "cell-protect").equals("hidden-and-protected"));
    String value =
        date.isEmpty()
            ? cell.get("value") + cell.get("string-value") + cell.get("boolean-value")
            : date;
    return new StoredCell(
        runs.isEmpty() ? List.of(new Run(value, CellFormat.NONE)) : runs,
        number,
        date,
        OpenDocumentStyles.effectOf(data)
            .over(styles.cell(style))
            .with(CellFormat.Trait.HIDDEN, hidden),
        styleRules.computeIfAbsent(
            style,
            name ->
                styles.find(CELL, name).children("map").stream().map(overlays()::rule).toList()));
  }

  private List<Run> paragraphs(XmlElement cell) {
    List<Run> runs = new ArrayList<>();
    for (XmlElement part : cell.children()) {
      if (part.name().equals("p") || part.name().equals("h")) {
        addRuns(part, styles.changes("paragraph", part.get(STYLE)), runs);
        runs.add(new Run("\n", CellFormat.NONE));
      } else {
        overlays().read(part, row, column);
      }
    }
    while (!runs.isEmpty() && runs.get(runs.size() - 1).text().isBlank()) {
      runs.remove(runs.size() - 1);
    }
    return runs.stream().dropWhile(run -> run.text().isBlank()).toList();
  }

  private void addRuns(XmlElement parent, CellFormat format, List<Run> runs) {
    for (XmlElement part : parent.content()) {
      switch (part.name()) {
        case XmlElement.TEXT -> runs.add(new Run(part.text(), format));
        case "s", "tab" -> runs.add(new Run(" ", format));
        case "line-break" -> runs.add(new Run("\n", format));
        case "span", "a", "date", "time", "sheet-name", "title" ->
            addRuns(part, styles.changes("text", part.get(STYLE)).over(format), runs);
        default -> overlays().read(part, row, column);
      }
    }
  }

  private void endRow(XmlElement element) {
    int count = count(element, "number-rows-repeated");
    element.children().forEach(other -> overlays().read(other, -1, 0));
    grid.rows.set(row, row + count - 1, size(element, "row-height", grid.rows), CellFormat.NONE);
    grid.endRows(row, count);
    row = Math.min(MAX_ROW, row + count);
    column = 0;
  }

  private void endSheet(XmlElement table) {
    table.children().forEach(other -> overlays().read(other, -1, 0));
    overlays().readPageStyle(table.get(STYLE));
    grid.end(
        table.get("name"),
        styles.property("table", table.get(STYLE), "display").equals("false"),
        painter);
    grid = new SheetGrid(tables);
    columnStyles.clear();
    row = 0;
  }
}
