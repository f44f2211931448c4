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
import org.xml.sax.SAXException;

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
    ReadOnlySharedStringsTable strings =
        new ReadOnlySharedStringsTable(InputStream.nullInputStream(), false);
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
}
