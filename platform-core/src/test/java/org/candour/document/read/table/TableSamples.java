package org.candour.document.read.table;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.poi.ss.usermodel.Workbook;
import org.candour.document.read.text.SampleFiles;

/** Builds small office files for tests. */
public final class TableSamples {
  public static final String WORD = "openxmlformats-officedocument.wordprocessingml.document.main";
  public static final String EXCEL = "openxmlformats-officedocument.spreadsheetml.sheet.main";
  private static final String SCHEMAS = "http://schemas.openxmlformats.org/";
  private static final String RELATIONSHIPS = SCHEMAS + "officeDocument/2006/relationships";

  private TableSamples() {}

  public static byte[] workbook(Workbook empty, Consumer<Workbook> content) {
    try (empty) {
      content.accept(empty);
      ByteArrayOutputStream out = new ByteArrayOutputStream();
      empty.write(out);
      return out.toByteArray();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  public static void addRow(org.apache.poi.ss.usermodel.Sheet sheet, int index, String... values) {
    var row = sheet.createRow(index);
    for (int i = 0; i < values.length; i++) {
      row.createCell(i).setCellValue(values[i]);
    }
  }

  public static byte[] zip(Map<String, String> parts) {
    return SampleFiles.zip(
        parts.entrySet().stream()
            .flatMap(part -> Stream.of(part.getKey(), part.getValue()))
            .toArray(String[]::new));
  }

  /** Returns the parts of an Office Open XML package whose main part has an unusual name. */
  public static Map<String, String> openXml(String type, String main) {
    Map<String, String> parts = new HashMap<>();
    parts.put(
        "[Content_Types].xml",
        "<Types xmlns='%spackage/2006/content-types'>".formatted(SCHEMAS)
            + "<Default Extension='xml' ContentType='application/xml'/><Default Extension='rels'"
            + " ContentType='application/vnd.openxmlformats-package.relationships+xml'/><Override"
            + " PartName='/content/main.xml' ContentType='application/vnd.%s+xml'/></Types>"
                .formatted(type));
    parts.put("_rels/.rels", relationship("officeDocument", "content/main.xml"));
    parts.put("content/main.xml", main);
    return parts;
  }

  private static String relationship(String type, String target) {
    return "<Relationships xmlns='%spackage/2006/relationships'><Relationship Id='a' Type='%s/%s' Target='%s'/></Relationships>"
        .formatted(SCHEMAS, RELATIONSHIPS, type, target);
  }

  /** Returns the parts of a workbook with one sheet, given the XML inside its worksheet element. */
  public static Map<String, String> xlsxParts(String type, String sheet) {
    String namespace = "xmlns='" + SCHEMAS + "spreadsheetml/2006/main'";
    Map<String, String> parts =
        openXml(
            type,
            "<workbook %s xmlns:r='%s'><sheets><sheet name='Ours' sheetId='1' r:id='a'/></sheets></workbook>"
                .formatted(namespace, RELATIONSHIPS));
    parts.put("content/_rels/main.xml.rels", relationship("worksheet", "one.xml"));
    parts.put("content/one.xml", "<worksheet " + namespace + ">" + sheet + "</worksheet>");
    return parts;
  }

  public static byte[] xlsx(String sheet) {
    return zip(xlsxParts(EXCEL, sheet));
  }

  public static byte[] docx(String type, String body) {
    return zip(
        openXml(
            type,
            "<w:document xmlns:w='%swordprocessingml/2006/main'><w:body>%s</w:body></w:document>"
                .formatted(SCHEMAS, body)));
  }

  public static byte[] ods(String styles, String tables) {
    StringBuilder namespaces = new StringBuilder();
    for (String prefix : new String[] {"office", "table", "text", "style", "number", "fo"}) {
      namespaces.append(
          " xmlns:%s='urn:oasis:names:tc:opendocument:xmlns:%s:1.0'".formatted(prefix, prefix));
    }
    return zip(
        Map.of(
            "mimetype",
            "application/vnd.oasis.opendocument.spreadsheet",
            "content.xml",
            "<office:document-content%s><office:automatic-styles>%s</office:automatic-styles><office:body><office:spreadsheet>%s</office:spreadsheet></office:body></office:document-content>"
                .formatted(namespaces, styles, tables)));
  }
}
