package org.candour.web.sheet;

import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;

/**
 * Reads an XLSX workbook, as saved by Excel, LibreOffice, Numbers or Google Sheets, within fixed
 * resource limits.
 *
 * <p>fastexcel is used only for writing. Its reader allocates up to whichever column a cell names,
 * so a 1 KB file can exhaust memory, and it scans all array formulas for each cell.
 */
record XlsxWorkbookReader(ZipPartReader parts) {
  static final int MAX_COLUMNS = 60;
  private static final int MAX_SHEETS = 12;

  /** Maximum total characters of shared strings held in memory. */
  private static final int MAX_SHARED_TEXT = 24 << 20;

  private static final XMLInputFactory XML = factory();

  private static XMLInputFactory factory() {
    XMLInputFactory factory = XMLInputFactory.newDefaultFactory();
    factory.setProperty(XMLInputFactory.SUPPORT_DTD, false);
    factory.setProperty(XMLInputFactory.IS_SUPPORTING_EXTERNAL_ENTITIES, false);
    return factory;
  }

  /** Handles each start element of a workbook part. */
  private interface ElementHandler {
    void at(XMLStreamReader xml) throws XMLStreamException, UnreadableSpreadsheetException;
  }

  private record Sheet(String name, String relation) {}

  /** Returns the visible sheets. */
  List<SheetTable> tables() throws UnreadableSpreadsheetException {
    List<Sheet> sheets = new ArrayList<>();
    boolean[] from1904 = {false};
    boolean found =
        forEachElement(
            "xl/workbook.xml",
            xml -> {
              if (xml.getLocalName().equals("workbookPr")) {
                from1904[0] = List.of("1", "true").contains(attribute(xml, "date1904"));
              } else if (xml.getLocalName().equals("sheet")
                  && List.of("", "visible").contains(attribute(xml, "state"))) {
                sheets.add(new Sheet(attribute(xml, "name"), attribute(xml, "id")));
              }
            });
    if (!found) {
      throw new UnreadableSpreadsheetException(
          "This file is not a spreadsheet. Choose an Excel workbook (.xlsx) or a CSV file");
    }
    Map<String, String> targets = targets();
    CellFormats formats = formats(from1904[0]);
    List<String> texts = sharedStrings();
    List<SheetTable> tables = new ArrayList<>();
    for (Sheet sheet : sheets.subList(0, Math.min(MAX_SHEETS, sheets.size()))) {
      WorksheetParser rows = new WorksheetParser(texts, formats);
      forEachElement(targets.getOrDefault(sheet.relation(), ""), rows::onElement);
      tables.add(new SheetTable(sheet.name(), rows.all()));
    }
    return tables;
  }

  private Map<String, String> targets() throws UnreadableSpreadsheetException {
    Map<String, String> targets = new HashMap<>();
    forEachElement(
        "xl/_rels/workbook.xml.rels",
        xml -> {
          String target = attribute(xml, "Target");
          targets.put(
              attribute(xml, "Id"), target.startsWith("/") ? target.substring(1) : "xl/" + target);
        });
    return targets;
  }

  private CellFormats formats(boolean from1904) throws UnreadableSpreadsheetException {
    Map<String, String> codes = new HashMap<>();
    List<String> styles = new ArrayList<>();
    boolean[] cells = {false};
    forEachElement(
        "xl/styles.xml",
        xml -> {
          switch (xml.getLocalName()) {
            case "numFmt" -> codes.put(attribute(xml, "numFmtId"), attribute(xml, "formatCode"));
            case "cellXfs" -> cells[0] = true;
            case "cellStyles", "dxfs" -> cells[0] = false;
            case "xf" -> {
              if (cells[0]) {
                styles.add(attribute(xml, "numFmtId"));
              }
            }
            default -> {
              // visual styling is ignored
            }
          }
        });
    return new CellFormats(codes, styles, from1904);
  }

  private List<String> sharedStrings() throws UnreadableSpreadsheetException {
    List<String> texts = new ArrayList<>();
    int[] left = {MAX_SHARED_TEXT};
    forEachElement(
        "xl/sharedStrings.xml",
        xml -> {
          if (xml.getLocalName().equals("si")) {
            String text = WorksheetParser.text(xml, "si");
            left[0] -= text.length();
            if (left[0] < 0) {
              throw new UnreadableSpreadsheetException(
                  "This workbook has too much text for a chronology. Remove the"
                      + " sheets that are not part of it, and choose it again");
            }
            texts.add(text);
          }
        });
    return texts;
  }

  /** Passes each start element of a part to the handler, and returns whether the part exists. */
  private boolean forEachElement(String part, ElementHandler reading)
      throws UnreadableSpreadsheetException {
    Optional<Boolean> read =
        parts.part(
            part,
            in -> {
              read(in, reading);
              return true;
            });
    return read.isPresent();
  }

  private static void read(InputStream in, ElementHandler reading)
      throws IOException, UnreadableSpreadsheetException {
    try {
      XMLStreamReader xml = XML.createXMLStreamReader(in);
      while (xml.hasNext()) {
        if (xml.next() == XMLStreamReader.START_ELEMENT) {
          reading.at(xml);
        }
      }
    } catch (WorksheetParser.RowLimitException all) {
      return;
    } catch (XMLStreamException | RuntimeException broken) {
      if (broken instanceof XMLStreamException xmlError
          && xmlError.getNestedException() instanceof IOException unread) {
        throw unread;
      }
      throw new UnreadableSpreadsheetException(
          "This workbook cannot be read. Open it, save it again as an Excel Workbook (.xlsx), and"
              + " choose it again");
    }
  }

  /** Looks up an attribute by local name, because its namespace varies. */
  static String attribute(XMLStreamReader xml, String name) {
    for (int i = 0; i < xml.getAttributeCount(); i++) {
      if (xml.getAttributeLocalName(i).equals(name)) {
        return xml.getAttributeValue(i);
      }
    }
    return "";
  }
}
