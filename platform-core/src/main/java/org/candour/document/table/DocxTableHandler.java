package org.candour.document.table;

import java.io.IOException;
import java.nio.CharBuffer;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.candour.document.office.ZipContainer;
import org.jspecify.annotations.Nullable;
import org.xml.sax.Attributes;
import org.xml.sax.helpers.DefaultHandler;

/**
 * Reads the tables of a .docx or .docm document as a stream. POI's document model would hold a long
 * chronology in memory at many times its size. A nested table becomes text in its outer cell.
 */
final class DocxTableHandler extends DefaultHandler {
  /** Deleted text, earlier formatting, and second copies of drawings for older versions of Word. */
  private static final Set<String> IGNORED =
      Set.of(
          "del",
          "moveFrom",
          "Fallback",
          "rPrChange",
          "pPrChange",
          "tcPrChange",
          "trPrChange",
          "tabs");

  private static final Set<String> NUMBERING = Set.of("pStyle", "numId", "ilvl");
  private static final Set<String> REVISIONS = Set.of("ins", "del", "moveFrom", "moveTo");

  private final TableCollector tables;
  private final StringBuilder text = new StringBuilder();

  private final Set<Integer> mergedColumns = new HashSet<>();
  private final DocxNumbering numbering;
  private final Map<String, String> paragraph = new HashMap<>();
  private @Nullable DocxFormField field;

  /** Whether text would repeat the value of the form field that is open. */
  private boolean fieldShown;

  private int ignoredDepth;
  private int tableDepth;
  private int row;
  private int column;
  private int span;
  private String fill = "";
  private boolean inRowProperties;
  private boolean inCellProperties;
  private boolean inText;
  private boolean rowHidden;
  private boolean runHidden;
  private boolean runStruck;
  private boolean placeholder;
  private boolean hasStruckText;
  private boolean hasPlainText;

  private DocxTableHandler(TableCollector tables, DocxNumbering numbering) {
    this.tables = tables;
    this.numbering = numbering;
  }

  static void read(ZipContainer zip, TableCollector tables) throws IOException {
    String main = zip.mainPart().orElseThrow();
    zip.parse(main, new DocxTableHandler(tables, DocxNumbering.read(zip, main)));
  }

  @Override
  public void startElement(String uri, String name, String qualified, Attributes attributes) {
    if (tableDepth > 0 && REVISIONS.contains(name)) {
      tables.noteOnFile(TableCollector.TRACKED_CHANGES);
    }
    if (ignoredDepth > 0 || IGNORED.contains(name)) {
      ignoredDepth++;
      if (name.equals("del")) {
        paragraph.clear(); // a deleted paragraph takes no number
      }
    } else if (NUMBERING.contains(name)) {
      paragraph.put(name, XmlAttributes.text(attributes, "val"));
    } else if (field != null) {
      field.read(name, XmlAttributes.text(attributes, "val"));
    } else if (name.equals("tbl")) {
      tableDepth++;
    } else if (tableDepth > 0) {
      startContent(name, attributes);
      if (tableDepth == 1) {
        startStructure(name, attributes);
      }
    }
  }

  private void startStructure(String name, Attributes attributes) {
    switch (name) {
      case "tr" -> {
        row++;
        column = 0;
        rowHidden = false;
      }
      case "trPr" -> inRowProperties = true;
      case "hidden" -> rowHidden |= inRowProperties && isOn(attributes);
      case "gridBefore" -> column = gridColumns(attributes);
      case "tc" -> {
        text.setLength(0);
        fieldShown = false;
        span = 1;
        fill = "";
        hasStruckText = false;
        hasPlainText = false;
      }
      case "tcPr" -> inCellProperties = true;
      case "gridSpan" -> span = gridColumns(attributes);
      case "shd" ->
          fill =
              inCellProperties
                  ? XmlAttributes.colour(XmlAttributes.text(attributes, "fill"))
                  : fill;
      case "vMerge" -> {
        if (!XmlAttributes.text(attributes, "val").equals("restart")) {
          mergedColumns.add(column);
        }
      }
      default -> {}
    }
  }

  private int gridColumns(Attributes attributes) {
    return Math.min(tables.maxColumns(), XmlAttributes.number(attributes, "val", 1));
  }

  private void startContent(String name, Attributes attributes) {
    switch (name) {
      case "r" -> {
        runHidden = false;
        runStruck = false;
      }
      case "vanish" -> runHidden = isOn(attributes);
      case "strike", "dstrike" -> runStruck |= isOn(attributes);
      case "showingPlcHdr" -> placeholder = isOn(attributes);
      case "t" -> inText = !fieldShown;
      case "ffData" -> field = new DocxFormField();
      case "fldChar" -> fieldShown &= !XmlAttributes.text(attributes, "fldCharType").equals("end");
      case "br", "cr" -> append("\n");
      case "tab", "ptab" -> append(" ");
      case "noBreakHyphen" -> append("-");
      case "commentReference" -> tables.noteOnFile(TableCollector.COMMENTS);
      case "footnoteReference", "endnoteReference" -> tables.noteOnFile(TableCollector.FOOTNOTES);
      case "drawing", "pict", "object", "sym" -> tables.noteOnSheet(TableCollector.PICTURES);
      default -> {}
    }
  }

  private static boolean isOn(Attributes attributes) {
    return !Set.of("0", "false", "off").contains(XmlAttributes.text(attributes, "val"));
  }

  @Override
  public void characters(char[] characters, int start, int length) {
    if (inText && ignoredDepth == 0) {
      append(CharBuffer.wrap(characters, start, length));
    }
  }

  private void append(CharSequence more) {
    if (runHidden) {
      tables.noteOnFile(TableCollector.HIDDEN_TEXT);
    } else if (!placeholder) {
      TableCollector.append(text, more);
      boolean visible = !more.toString().isBlank();
      hasStruckText |= visible && runStruck;
      hasPlainText |= visible && !runStruck;
    }
  }

  @Override
  public void endElement(String uri, String name, String qualified) {
    if (ignoredDepth > 0) {
      ignoredDepth--;
      return;
    }
    switch (name) {
      case "t" -> inText = false;
      case "ffData" -> endField();
      case "pPr" -> numberParagraph();
      case "trPr" -> inRowProperties = false;
      case "tcPr" -> inCellProperties = false;
      case "sdt" -> placeholder = false;
      case "p" -> TableCollector.append(text, tableDepth > 0 ? "\n" : "");
      case "tc" -> endCell();
      case "tr" -> endRow();
      case "tbl" -> {
        if (--tableDepth == 0) {
          tables.endTable();
          row = 0;
        }
      }
      default -> {}
    }
  }

  private void endField() {
    if (field != null) {
      append(field.shown());
      fieldShown = !field.shown().isEmpty();
      field = null;
    }
  }

  /** Paragraphs outside tables are counted too, because a list can run through both. */
  private void numberParagraph() {
    Optional<String> number = numbering.next(paragraph);
    paragraph.clear();
    if (tableDepth > 0) {
      number.ifPresentOrElse(
          shown -> TableCollector.append(text, shown.isEmpty() ? "" : shown + " "),
          () -> tables.noteOnSheet(TableCollector.NUMBERS));
    }
  }

  private void endCell() {
    if (tableDepth == 1) {
      tables.textCell(column, text.toString(), fill, hasStruckText, hasPlainText);
      column = Math.min(tables.maxColumns(), column + span);
    }
  }

  private void endRow() {
    if (tableDepth == 1) {
      tables.endRow(row, rowHidden);
      mergedColumns.forEach(merged -> tables.mergeWithAbove(merged, row));
      mergedColumns.clear();
    }
  }
}
