package org.candour.web.sheet;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;

/** Parses the rows of one worksheet. Formula cells yield their stored result. */
final class WorksheetParser {
  /** The value of a formula with no stored result. */
  private static final String NO_RESULT = "#N/A";

  private static final Pattern ESCAPED = Pattern.compile("_x([0-9A-Fa-f]{4})_");

  private final List<String> sharedStrings;
  private final CellFormats formats;
  private final List<SheetTable.Row> rows = new ArrayList<>();
  private int row;
  private int merged;

  WorksheetParser(List<String> texts, CellFormats formats) {
    this.sharedStrings = texts;
    this.formats = formats;
  }

  /** Thrown to stop parsing at the row limit. */
  static final class RowLimitException extends RuntimeException {
    private static final long serialVersionUID = 1;

    RowLimitException() {
      super("enough rows", null, false, false);
    }
  }

  List<SheetTable.Row> all() {
    return rows;
  }

  void onElement(XMLStreamReader xml) throws XMLStreamException {
    if (xml.getLocalName().equals("row")) {
      String number = XlsxWorkbookReader.attribute(xml, "r");
      row = number.isEmpty() ? row + 1 : Integer.parseInt(number);
      List<String> cells = cells(xml);
      if (cells.stream().anyMatch(cell -> !cell.isBlank())) {
        rows.add(new SheetTable.Row(row, cells));
      }
      if (rows.size() >= SpreadsheetReader.MAX_ROWS) {
        throw new RowLimitException();
      }
    } else if (xml.getLocalName().equals("mergeCell") && merged++ < SpreadsheetReader.MAX_ROWS) {
      merge(XlsxWorkbookReader.attribute(xml, "ref").split(":", -1));
    }
  }

  /**
   * Copies a vertically merged cell into each of its rows, as when one date covers several events.
   */
  private void merge(String[] corners) {
    int column = column(corners[0]);
    if (column >= XlsxWorkbookReader.MAX_COLUMNS) {
      return;
    }
    int first = number(corners[0]);
    int last = number(corners[corners.length - 1]);
    String text = "";
    for (int i = 0; i < rows.size() && first < last; i++) {
      SheetTable.Row here = rows.get(i);
      if (here.number() == first) {
        text = here.cell(column);
      } else if (!text.isBlank()
          && here.number() > first
          && here.number() <= last
          && here.cell(column).isBlank()) {
        rows.set(i, here.with(column, text));
      }
    }
  }

  private static int number(String at) {
    return Integer.parseInt(at.replaceAll("\\D", ""));
  }

  private List<String> cells(XMLStreamReader xml) throws XMLStreamException {
    List<String> cells = new ArrayList<>();
    int next = 0;
    while (!advanceAndCheckEnd(xml, "row")) {
      if (xml.getEventType() == XMLStreamReader.START_ELEMENT && xml.getLocalName().equals("c")) {
        String at = XlsxWorkbookReader.attribute(xml, "r");
        int column = at.isEmpty() ? next : column(at);
        String text = cell(xml);
        next = column + 1;
        if (column < XlsxWorkbookReader.MAX_COLUMNS && !text.isBlank()) {
          while (cells.size() < column) {
            cells.add("");
          }
          cells.add(text);
        }
      }
    }
    return cells;
  }

  /** Advances the reader and returns whether it is at the end of the named element. */
  private static boolean advanceAndCheckEnd(XMLStreamReader xml, String name)
      throws XMLStreamException {
    return xml.next() == XMLStreamReader.END_ELEMENT && xml.getLocalName().equals(name);
  }

  private static int column(String at) {
    int column = 0;
    for (int i = 0; i < at.length() && Character.isLetter(at.charAt(i)) && i < 3; i++) {
      column = column * 26 + Character.toUpperCase(at.charAt(i)) - 'A' + 1;
    }
    return column - 1;
  }

  private String cell(XMLStreamReader xml) throws XMLStreamException {
    String type = XlsxWorkbookReader.attribute(xml, "t");
    String style = XlsxWorkbookReader.attribute(xml, "s");
    String text = "";
    boolean calculated = true;
    while (!advanceAndCheckEnd(xml, "c")) {
      if (xml.getEventType() == XMLStreamReader.START_ELEMENT) {
        switch (xml.getLocalName()) {
          case "f" -> calculated = false;
          case "v" -> {
            text = xml.getElementText();
            calculated = true;
          }
          case "is" -> text = text(xml, "is");
          default -> {
            // ignore application-specific elements
          }
        }
      }
    }
    if (!calculated) {
      return NO_RESULT; // the formula was saved without being calculated
    }
    return switch (type) {
      case "s" -> sharedStrings.get(Integer.parseInt(text.strip()));
      case "inlineStr" -> text;
      case "str" -> unescape(text);
      case "b" -> text.equals("1") ? "Yes" : "No";
      case "d", "e" -> text;
      default -> text.isBlank() ? "" : formats.toText(text.strip(), style);
    };
  }

  /** Concatenates an element's text runs, excluding phonetic runs. */
  static String text(XMLStreamReader xml, String end) throws XMLStreamException {
    StringBuilder text = new StringBuilder();
    boolean phonetic = false;
    while (!advanceAndCheckEnd(xml, end)) {
      if (xml.getEventType() == XMLStreamReader.START_ELEMENT) {
        if (xml.getLocalName().equals("t")) {
          String run = xml.getElementText();
          text.append(phonetic ? "" : run);
        } else {
          phonetic = xml.getLocalName().equals("rPh");
        }
      }
    }
    return unescape(text.toString());
  }

  /** Decodes the {@code _xHHHH_} escapes used for characters that XML cannot contain. */
  private static String unescape(String text) {
    return text.contains("_x")
        ? ESCAPED
            .matcher(text)
            .replaceAll(
                sign ->
                    Matcher.quoteReplacement(
                        Character.toString(Integer.parseInt(sign.group(1), 16))))
        : text;
  }
}
