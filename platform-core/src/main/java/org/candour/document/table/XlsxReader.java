package org.candour.document.table;

import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import org.apache.poi.ooxml.POIXMLTypeLoader;
import org.apache.poi.openxml4j.exceptions.OpenXML4JException;
import org.apache.poi.openxml4j.opc.OPCPackage;
import org.apache.poi.openxml4j.opc.PackagePart;
import org.apache.poi.openxml4j.opc.PackagingURIHelper;
import org.apache.poi.xssf.eventusermodel.ReadOnlySharedStringsTable;
import org.apache.poi.xssf.eventusermodel.XSSFReader;
import org.apache.poi.xssf.model.StylesTable;
import org.apache.poi.xssf.usermodel.XSSFRelation;
import org.apache.xmlbeans.XmlException;
import org.candour.document.office.ZipContainer;
import org.openxmlformats.schemas.spreadsheetml.x2006.main.CTSheet;
import org.openxmlformats.schemas.spreadsheetml.x2006.main.CTWorkbook;
import org.openxmlformats.schemas.spreadsheetml.x2006.main.STSheetState;
import org.openxmlformats.schemas.spreadsheetml.x2006.main.WorkbookDocument;
import org.xml.sax.Attributes;
import org.xml.sax.SAXException;
import org.xml.sax.helpers.AttributesImpl;

/** Reads an .xlsx or .xlsm workbook with POI's streaming API. */
final class XlsxReader {
  private XlsxReader() {}

  static void read(ZipContainer zip, TableCollector tables)
      throws IOException, OpenXML4JException, SAXException, XmlException {
    OPCPackage parts = zip.openPackage();
    PackagePart main =
        parts.getPart(PackagingURIHelper.createPartName("/" + zip.mainPart().orElseThrow()));
    CTWorkbook workbook;
    try (InputStream xml = main.getInputStream()) {
      workbook =
          WorkbookDocument.Factory.parse(xml, POIXMLTypeLoader.DEFAULT_XML_OPTIONS).getWorkbook();
    }
    StylesTable styles = new XSSFReader(parts).getStylesTable();
    SharedStrings strings = new SharedStrings();
    for (PackagePart part : withType(parts, XSSFRelation.SHARED_STRINGS)) {
      zip.parse(part.getPartName().getName(), strings);
    }
    if (!withType(parts, XSSFRelation.SHEET_COMMENTS).isEmpty()) {
      tables.noteOnFile(TableCollector.COMMENTS);
    }
    NumberFormatter numbers =
        new NumberFormatter(workbook.isSetWorkbookPr() && workbook.getWorkbookPr().getDate1904());
    for (CTSheet sheet : workbook.getSheets().getSheetList()) {
      if (!tables.isFull()) {
        PackagePart part = main.getRelatedPart(main.getRelationship(sheet.getId()));
        XlsxSheetHandler.read(zip, part.getPartName().getName(), styles, strings, numbers, tables);
      }
      tables.endSheet(sheet.getName(), !STSheetState.VISIBLE.equals(sheet.getState()));
    }
  }

  private static List<PackagePart> withType(OPCPackage parts, XSSFRelation relation) {
    return parts.getPartsByContentType(relation.getContentType());
  }

  /** POI's table of shared strings, with limits on what it holds. */
  private static final class SharedStrings extends ReadOnlySharedStringsTable {
    private static final int MAX_STRINGS = 1_000_000;
    private static final int MAX_CHARACTERS = 24 << 20;

    private int stringCount;
    private int characterCount;

    SharedStrings() throws IOException, SAXException {
      super(InputStream.nullInputStream(), false);
    }

    @Override
    public void startElement(String uri, String name, String qualified, Attributes attributes)
        throws SAXException {
      if (name.equals("si") && ++stringCount > MAX_STRINGS) {
        throw new TableCollector.TooLargeException();
      }
      // without the declared count, for which POI would allocate space
      super.startElement(
          uri, name, qualified, name.equals("sst") ? new AttributesImpl() : attributes);
    }

    @Override
    public void characters(char[] text, int start, int length) throws SAXException {
      characterCount += length;
      if (characterCount > MAX_CHARACTERS) {
        throw new TableCollector.TooLargeException();
      }
      super.characters(text, start, length);
    }
  }
}
