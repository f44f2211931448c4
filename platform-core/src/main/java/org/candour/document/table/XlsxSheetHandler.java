package org.candour.document.table;

import java.io.IOException;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;
import org.apache.poi.ss.usermodel.Comment;
import org.apache.poi.ss.usermodel.DateUtil;
import org.apache.poi.ss.usermodel.FillPatternType;
import org.apache.poi.ss.util.CellRangeAddress;
import org.apache.poi.ss.util.CellReference;
import org.apache.poi.xssf.eventusermodel.XSSFSheetXMLHandler;
import org.apache.poi.xssf.model.SharedStrings;
import org.apache.poi.xssf.model.StylesTable;
import org.apache.poi.xssf.usermodel.XSSFCellStyle;
import org.apache.poi.xssf.usermodel.XSSFColor;
import org.candour.document.office.ZipContainer;
import org.jspecify.annotations.Nullable;
import org.xml.sax.Attributes;
import org.xml.sax.SAXException;
import org.xml.sax.helpers.XMLFilterImpl;

/**
 * Reads one worksheet. POI's handler supplies the cell values; this filter in front of it adds what
 * POI does not report: hidden rows and columns, merged cells and styles.
 */
final class XlsxSheetHandler extends XMLFilterImpl
    implements XSSFSheetXMLHandler.SheetContentsHandler {
  private final @Nullable StylesTable styles;
  private final NumberFormatter numbers;
  private final TableCollector tables;
  private final Map<Integer, CellStyle> styleCache = new HashMap<>();
  private int row;
  private boolean rowHidden;
  private int column;
  private int length;
  private String type = "";
  private CellStyle style = CellStyle.PLAIN;
  private boolean formula;
  private @Nullable String value;

  private XlsxSheetHandler(
      @Nullable StylesTable styles, NumberFormatter numbers, TableCollector tables) {
    this.styles = styles;
    this.numbers = numbers;
    this.tables = tables;
  }

  static void read(
      ZipContainer zip,
      String part,
      @Nullable StylesTable styles,
      SharedStrings strings,
      NumberFormatter numbers,
      TableCollector tables)
      throws IOException {
    XlsxSheetHandler handler = new XlsxSheetHandler(styles, numbers, tables);
    // without styles, POI passes on each number as it is stored
    handler.setContentHandler(new XSSFSheetXMLHandler(null, strings, handler, false));
    try {
      zip.parse(part, handler);
    } catch (SheetFullException full) {
      // the collector has marked the sheet as truncated
    }
  }

  @Override
  public void startElement(String uri, String name, String qualified, Attributes attributes)
      throws SAXException {
    switch (name) {
      case "row" -> {
        row = XmlAttributes.number(attributes, "r", row + 1);
        rowHidden =
            XmlAttributes.isTrue(attributes, "hidden")
                || XmlAttributes.text(attributes, "ht").matches("0(\\.0*)?");
        column = -1;
      }
      case "col" -> {
        if (XmlAttributes.isTrue(attributes, "hidden")
            || XmlAttributes.text(attributes, "width").matches("0(\\.0*)?")) {
          tables.hideColumns(
              XmlAttributes.number(attributes, "min", 0) - 1,
              XmlAttributes.number(attributes, "max", 0) - 1);
        }
      }
      case "c" -> startCell(attributes);
      case "f" -> formula = true;
      case "control" -> tables.noteOnSheet(TableCollector.CONTROLS);
      case "conditionalFormatting" -> tables.noteOnSheet(TableCollector.CONDITIONAL);
      case "mergeCell" -> {
        CellRangeAddress range = CellRangeAddress.valueOf(XmlAttributes.text(attributes, "ref"));
        tables.mergeDown(range.getFirstColumn(), range.getFirstRow() + 1, range.getLastRow() + 1);
      }
      default -> {}
    }
    super.startElement(uri, name, qualified, attributes);
  }

  private void startCell(Attributes attributes) {
    String reference = XmlAttributes.text(attributes, "r");
    int letters = 0;
    while (letters < reference.length() && Character.isLetter(reference.charAt(letters))) {
      letters++;
    }
    column =
        letters == 0
            ? column + 1
            : CellReference.convertColStringToIndex(reference.substring(0, Math.min(4, letters)));
    type = XmlAttributes.text(attributes, "t");
    style = styleCache.computeIfAbsent(XmlAttributes.number(attributes, "s", 0), this::style);
    formula = false;
    value = null;
    length = 0;
  }

  private CellStyle style(int index) {
    XSSFCellStyle found = styles == null ? null : styles.getStyleAt(index);
    if (found == null) {
      return CellStyle.PLAIN;
    }
    String code = found.getDataFormatString();
    CellStyle plain =
        new CellStyle(found.getDataFormat(), code == null ? "" : code, "", false, false);
    try {
      return new CellStyle(
          plain.formatId(),
          plain.formatCode(),
          fill(found),
          found.getFont().getStrikeout(),
          isConcealed(found));
    } catch (IndexOutOfBoundsException noSuchFillOrFont) {
      return plain;
    }
  }

  private static boolean isConcealed(XSSFCellStyle style) {
    String ink = plainColour(style.getFont().getXSSFColor(), "#000000");
    return !ink.isEmpty()
        && ink.equals(
            style.getFillPattern() == FillPatternType.NO_FILL
                ? "#FFFFFF"
                : plainColour(style.getFillForegroundXSSFColor(), ""));
  }

  /** The first two colours of a theme are those of the paper and the text. */
  private static String plainColour(@Nullable XSSFColor colour, String automatic) {
    if (colour == null || colour.isAuto()) {
      return automatic;
    } else if (colour.hasTint()) {
      return "";
    } else if (colour.isThemed() && colour.getTheme() < 2) {
      return colour.getTheme() == 0 ? "#FFFFFF" : "#000000";
    }
    byte[] rgb = colour.getRGB();
    return rgb == null ? "" : "#" + HexFormat.of().withUpperCase().formatHex(rgb);
  }

  private static String fill(XSSFCellStyle style) {
    XSSFColor colour = style.getFillForegroundXSSFColor();
    if (colour == null || style.getFillPattern() == FillPatternType.NO_FILL) {
      return "";
    }
    byte[] rgb = colour.hasTint() ? colour.getRGBWithTint() : colour.getRGB();
    return rgb == null ? "" : "#" + HexFormat.of().withUpperCase().formatHex(rgb);
  }

  @Override
  public void characters(char[] text, int start, int count) throws SAXException {
    length += count;
    TableCollector.requireCellLength(length);
    super.characters(text, start, count);
  }

  @Override
  public void endElement(String uri, String name, String qualified) throws SAXException {
    super.endElement(uri, name, qualified);
    if (name.equals("c")) {
      tables.cell(
          column, content().styled(style.fill(), style.struck()).concealedIf(style.concealed()));
      length = 0;
    } else if (name.equals("row")) {
      tables.endRow(row, rowHidden);
      if (tables.isFull()) {
        throw new SheetFullException();
      }
    }
  }

  private Cell content() {
    String stored = value;
    if (stored == null || (stored.isEmpty() && !type.equals("str"))) {
      return formula ? Cell.of(Cell.NO_RESULT) : Cell.EMPTY;
    }
    return switch (type) {
      case "", "n" -> number(Double.parseDouble(stored));
      case "d" -> number(serial(stored.replace("Z", "")));
      case "e" -> Cell.of(stored.replaceFirst("^ERROR:", ""));
      default -> Cell.of(stored);
    };
  }

  private Cell number(double number) {
    return numbers.format(number, style.formatId(), style.formatCode());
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

  @Override
  public void cell(@Nullable String reference, @Nullable String stored, @Nullable Comment comment) {
    value = stored;
  }

  @Override
  public void startRow(int index) {}

  @Override
  public void endRow(int index) {}

  /** Stops the parser once no more rows are wanted. */
  private static final class SheetFullException extends RuntimeException {
    private static final long serialVersionUID = 1;
  }
}
