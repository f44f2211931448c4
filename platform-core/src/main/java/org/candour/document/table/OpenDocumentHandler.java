package org.candour.document.table;

import java.io.IOException;
import java.nio.CharBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import org.candour.document.office.ZipContainer;
import org.xml.sax.Attributes;
import org.xml.sax.helpers.DefaultHandler;

/**
 * Reads the tables of an .ods or .odt file as a stream; POI does not support OpenDocument. The file
 * stores each cell's displayed text, so no number formatting is needed.
 */
final class OpenDocumentHandler extends DefaultHandler {
  private static final int MAX_MERGES = 100_000;
  private static final int MAX_ROW = 1 << 24;

  private record Merge(int column, int firstRow, int lastRow) {}

  private final TableCollector tables;
  private final OpenDocumentStyles styles = new OpenDocumentStyles();
  private final StringBuilder text = new StringBuilder();
  private final List<String> columnStyles = new ArrayList<>();
  private final List<Merge> merges = new ArrayList<>();

  /** Whether each open paragraph or span is struck through. */
  private final Deque<Boolean> struck = new ArrayDeque<>();

  private boolean spreadsheet;
  private int ignoredDepth;
  private int tableDepth;
  private String sheetName = "";
  private boolean sheetHidden;
  private int row;
  private int rowCount;
  private boolean rowHidden;
  private String rowStyle = "";
  private int column;
  private int columnCount;
  private String cellStyle = "";
  private String isoDate = "";
  private String storedValue = "";
  private boolean hasStruckText;
  private boolean hasPlainText;

  private OpenDocumentHandler(TableCollector tables) {
    this.tables = tables;
  }

  static void read(ZipContainer zip, TableCollector tables) throws IOException {
    OpenDocumentHandler handler = new OpenDocumentHandler(tables);
    zip.parse("styles.xml", handler.styles);
    zip.parse("content.xml", handler);
  }

  @Override
  public void startElement(String uri, String name, String qualified, Attributes attributes) {
    if (name.equals("changed-region") || name.equals("change-info")) {
      tables.noteOnFile(TableCollector.TRACKED_CHANGES);
    }
    if (ignoredDepth > 0 || isIgnored(name, attributes)) {
      ignoredDepth++;
    } else if (name.equals("table")) {
      if (tableDepth++ == 0) {
        sheetName = XmlAttributes.text(attributes, "name");
        sheetHidden = styles.isHidden(XmlAttributes.text(attributes, "style-name"));
        row = 1;
      }
    } else if (tableDepth == 0) {
      spreadsheet |= name.equals("spreadsheet");
      styles.startElement(uri, name, qualified, attributes);
    } else {
      startContent(name, attributes);
      if (tableDepth == 1) {
        startStructure(name, attributes);
      }
    }
  }

  private boolean isIgnored(String name, Attributes attributes) {
    if (tableDepth == 0) {
      return name.equals("tracked-changes") || name.equals("dde-links");
    }
    switch (name) {
      case "annotation" -> tables.noteOnFile(TableCollector.COMMENTS);
      case "note" -> tables.noteOnFile(TableCollector.FOOTNOTES);
      case "frame", "custom-shape", "shapes" -> tables.noteOnSheet(TableCollector.PICTURES);
      case "p", "span" -> {
        if (!styles.isHidden(XmlAttributes.text(attributes, "style-name"))) {
          return false;
        }
        tables.noteOnFile(TableCollector.HIDDEN_TEXT);
      }
      default -> {
        return false;
      }
    }
    return true;
  }

  private void startStructure(String name, Attributes attributes) {
    switch (name) {
      case "table-column" -> {
        int first = columnStyles.size();
        int count = XmlAttributes.number(attributes, "number-columns-repeated", 1);
        for (int i = 0; i < count && columnStyles.size() < tables.maxColumns(); i++) {
          columnStyles.add(XmlAttributes.text(attributes, "default-cell-style-name"));
        }
        if (isCollapsed(attributes)) {
          tables.hideColumns(first, columnStyles.size() - 1);
        }
      }
      case "table-row" -> {
        rowCount = Math.min(MAX_ROW, XmlAttributes.number(attributes, "number-rows-repeated", 1));
        rowHidden = isCollapsed(attributes);
        rowStyle = XmlAttributes.text(attributes, "default-cell-style-name");
        column = 0;
      }
      case "table-cell", "covered-table-cell" -> startCell(attributes);
      default -> {}
    }
  }

  private static boolean isCollapsed(Attributes attributes) {
    return Set.of("collapse", "filter").contains(XmlAttributes.text(attributes, "visibility"));
  }

  private void startCell(Attributes attributes) {
    text.setLength(0);
    hasStruckText = false;
    hasPlainText = false;
    columnCount =
        Math.min(
            tables.maxColumns() + 1,
            XmlAttributes.number(attributes, "number-columns-repeated", 1));
    cellStyle = XmlAttributes.text(attributes, "style-name");
    if (cellStyle.isEmpty()) {
      cellStyle =
          rowStyle.isEmpty() && column < columnStyles.size() ? columnStyles.get(column) : rowStyle;
    }
    isoDate = styles.isoDate(cellStyle, attributes);
    storedValue = isoDate.isEmpty() ? XmlAttributes.text(attributes, "value") : isoDate;
    int spanned = Math.min(MAX_ROW, XmlAttributes.number(attributes, "number-rows-spanned", 1));
    if (spanned > 1 && merges.size() < MAX_MERGES) {
      merges.add(new Merge(column, row, row + spanned - 1));
    }
  }

  private void startContent(String name, Attributes attributes) {
    switch (name) {
      case "p", "h", "span" ->
          struck.push(
              styles.isStruck(XmlAttributes.text(attributes, "style-name"))
                  || (struck.isEmpty() ? styles.isStruck(cellStyle) : struck.element()));
      case "list" -> tables.noteOnSheet(TableCollector.NUMBERS);
      case "control", "fieldmark" -> tables.noteOnSheet(TableCollector.CONTROLS);
      case "conditional-format" -> tables.noteOnSheet(TableCollector.CONDITIONAL);
      case "s", "tab" -> TableCollector.append(text, " ");
      case "line-break" -> TableCollector.append(text, "\n");
      default -> {}
    }
  }

  @Override
  public void characters(char[] characters, int start, int length) {
    if (ignoredDepth == 0 && !struck.isEmpty()) {
      CharBuffer more = CharBuffer.wrap(characters, start, length);
      TableCollector.append(text, more);
      boolean visible = !more.toString().isBlank();
      hasStruckText |= visible && struck.element();
      hasPlainText |= visible && !struck.element();
    }
  }

  @Override
  public void endElement(String uri, String name, String qualified) {
    if (ignoredDepth > 0) {
      ignoredDepth--;
    } else if (tableDepth > 0 && Set.of("p", "h", "span").contains(name)) {
      struck.pop();
      TableCollector.append(text, name.equals("span") ? "" : "\n");
    } else if (name.equals("table")) {
      if (--tableDepth == 0) {
        endTable();
      }
    } else if (tableDepth == 1 && name.endsWith("table-cell")) {
      if (name.equals("table-cell")) { // a covered cell is not displayed
        endCell();
      }
      column = Math.min(tables.maxColumns(), column + columnCount);
    } else if (tableDepth == 1 && name.equals("table-row")) {
      tables.endRows(row, rowCount, rowHidden, List.of());
      row = Math.min(MAX_ROW, row + rowCount);
    }
  }

  private void endCell() {
    String shown = text.isEmpty() ? storedValue : text.toString().strip();
    String fill = styles.fill(cellStyle);
    for (int i = 0; i < columnCount && !(shown.isEmpty() && fill.isEmpty()); i++) {
      if (styles.isConcealed(cellStyle)) {
        tables.cell(column + i, new Cell(shown, isoDate, fill, hasStruckText, false, true));
      } else if (isoDate.isEmpty()) {
        tables.textCell(column + i, shown, fill, hasStruckText, hasPlainText);
      } else {
        tables.cell(column + i, new Cell(shown, isoDate, fill, hasStruckText, false));
      }
    }
  }

  private void endTable() {
    merges.forEach(merge -> tables.mergeDown(merge.column(), merge.firstRow(), merge.lastRow()));
    merges.clear();
    columnStyles.clear();
    if (spreadsheet) {
      tables.endSheet(sheetName, sheetHidden);
    } else {
      tables.endTable();
    }
  }
}
