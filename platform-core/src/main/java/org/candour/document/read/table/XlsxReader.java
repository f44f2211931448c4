package org.candour.document.read.table;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.apache.poi.openxml4j.exceptions.OpenXML4JException;
import org.apache.poi.openxml4j.opc.OPCPackage;
import org.apache.poi.openxml4j.opc.PackagePart;
import org.apache.poi.openxml4j.opc.PackageRelationship;
import org.apache.poi.openxml4j.opc.PackagingURIHelper;
import org.apache.poi.xssf.usermodel.XSSFRelation;
import org.candour.document.read.office.ZipContainer;

/** Finds the parts of an .xlsx or .xlsm workbook, and reads each sheet. */
final class XlsxReader {
  private static final int MAX_LEGACY_DRAWING_BYTES = 8 << 20;

  private XlsxReader() {}

  static void read(ZipContainer zip, TableCollector tables) throws IOException, OpenXML4JException {
    OPCPackage parts = zip.openPackage();
    PackagePart main =
        parts.getPart(PackagingURIHelper.createPartName("/" + zip.mainPart().orElseThrow()));
    XmlElement workbook =
        XmlElement.read(zip, name(main), element -> element.name().equals("definedName"));
    XlsxStyles styles =
        new XlsxStyles(
            XmlElement.read(zip, find(main, XSSFRelation.STYLES)),
            XmlElement.read(zip, find(main, XSSFRelation.THEME)));
    List<List<StoredCell.Run>> strings = new ArrayList<>();
    XmlElement.read(
        zip,
        find(main, XSSFRelation.SHARED_STRINGS),
        string -> string.name().equals("si") && strings.add(XlsxCells.runs(string, styles)));
    NumberFormatter numbers =
        new NumberFormatter(workbook.child("workbookPr").flag("date1904", false));
    CellPainter painter = new CellPainter(numbers, styles.palette);
    for (XmlElement sheet : workbook.child("sheets").children("sheet")) {
      SheetGrid grid = new SheetGrid(tables);
      if (!tables.isFull()) {
        PackagePart part = main.getRelatedPart(main.getRelationship(sheet.get("id")));
        XlsxOverlays overlays = new XlsxOverlays(styles, grid);
        overlays.readSheet(
            XmlElement.read(
                zip, name(part), new XlsxCells(styles, strings, numbers, grid)::consume));
        for (PackageRelationship link : part.getRelationships()) {
          readRelated(zip, link, overlays);
        }
      }
      grid.end(sheet.get("name"), !sheet.get("state").matches("visible|"), painter);
    }
  }

  private static void readRelated(ZipContainer zip, PackageRelationship link, XlsxOverlays overlays)
      throws IOException {
    String kind = link.getRelationshipType().replaceFirst(".*/", "");
    if (!kind.matches("table|comments|threadedComment|drawing|vmlDrawing")) {
      return;
    } // the sheet's own elements account for the rest
    String part = link.getTargetURI().getPath();
    if (part == null || zip.getEntry(part) == null) {
      overlays.grid().remark(SheetRemarks.UNKNOWN);
      return;
    }
    switch (kind) {
      case "table" -> overlays.readTable(XmlElement.read(zip, part));
      case "drawing" -> overlays.readDrawing(XmlElement.read(zip, part));
      case "vmlDrawing" -> {
        try (InputStream markup = zip.stream(part)) {
          overlays.readLegacyDrawing(
              new String(markup.readNBytes(MAX_LEGACY_DRAWING_BYTES), StandardCharsets.UTF_8));
        }
      }
      default ->
          overlays.readComments(
              XmlElement.read(zip, part, element -> element.name().equals("text")));
    }
  }

  /** Returns the name of the workbook's part of this kind, or an empty one. */
  private static String find(PackagePart main, XSSFRelation kind) throws OpenXML4JException {
    var links = main.getRelationshipsByType(kind.getRelation());
    return links.isEmpty()
        ? main.getPackage().getPartsByContentType(kind.getContentType()).stream()
            .map(XlsxReader::name)
            .findFirst()
            .orElse("")
        : links.iterator().next().getTargetURI().getPath();
  }

  private static String name(PackagePart part) {
    return part.getPartName().getName();
  }
}
