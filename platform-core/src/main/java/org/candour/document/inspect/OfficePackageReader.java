package org.candour.document.inspect;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.Arrays;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import javax.xml.stream.XMLStreamException;
import org.apache.poi.openxml4j.exceptions.OpenXML4JException;
import org.apache.poi.openxml4j.opc.OPCPackage;
import org.apache.poi.xssf.extractor.XSSFEventBasedExcelExtractor;
import org.apache.xmlbeans.XmlException;

/**
 * Reads a Word, Excel, PowerPoint or OpenDocument file. It walks every part of the package, because
 * a document model exposes only the parts that it understands.
 */
record OfficePackageReader(InspectedText text) {
  private static final int MAX_PART_BYTES = 32 * 1024 * 1024;
  private static final long MAX_TOTAL_BYTES = 200L * 1024 * 1024;

  /** Formatting and fonts, whose names (Georgia, Calibri) are not the author's words. */
  private static final Pattern FORMATTING =
      Pattern.compile(
          "mimetype|\\[content_types]\\.xml|meta-inf/.*|.*/|.*\\.odttf|.*/printersettings/.*"
              + "|.*/theme/.*|(word|xl|ppt)/(.*/)?(\\w*styles\\w*|fonttable)\\.xml|layout-cache");

  private static final Pattern PICTURE =
      Pattern.compile(".*\\.(png|jpe?g|gif|tiff?|bmp|emf|wmf|emz|wdp|webp|heic|svg)");

  void read(byte[] content, boolean workbook) throws IOException {
    long total = 0;
    try (ZipInputStream zip = new ZipInputStream(new ByteArrayInputStream(content))) {
      for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
        byte[] part = zip.readNBytes(MAX_PART_BYTES + 1);
        total += part.length;
        if (part.length > MAX_PART_BYTES || total > MAX_TOTAL_BYTES) {
          throw new IOException("The file is too large once unpacked");
        }
        readPart(entry.getName(), part);
      }
    }
    if (total == 0) {
      throw new IOException("The file is not a package");
    }
    if (workbook) {
      readFormattedCells(content);
    }
  }

  private void readPart(String name, byte[] content) {
    String path = name.toLowerCase(Locale.ROOT);
    if (content.length == 0 || FORMATTING.matcher(path).matches()) {
      return;
    }
    if (path.matches(".*\\.(xml|rels|vml|rdf)")) {
      try {
        new OfficeXmlReader(text, locationOf(path)).read(content);
      } catch (XMLStreamException damaged) {
        text.addUnchecked(UncheckedKind.UNREADABLE_PART);
      }
    } else {
      text.add(TextLocation.HIDDEN_DATA, name.substring(name.lastIndexOf('/') + 1));
      text.addUnchecked(
          PICTURE.matcher(path).matches() ? UncheckedKind.PICTURE : UncheckedKind.EMBEDDED_OBJECT);
    }
  }

  private static TextLocation locationOf(String path) {
    if (path.startsWith("docprops/") || path.equals("meta.xml")) {
      return TextLocation.PROPERTIES;
    }
    if (path.contains("comment") || path.contains("notesslide") || path.contains("people")) {
      return TextLocation.COMMENT;
    }
    if (path.contains("header")) {
      return TextLocation.HEADER;
    }
    if (path.contains("footer")) {
      return TextLocation.FOOTER;
    }
    if (path.contains("footnotes") || path.contains("endnotes")) {
      return TextLocation.FOOTNOTE;
    }
    if (path.matches(".*/(charts|diagrams|drawings)/.*")) {
      return TextLocation.TEXT_BOX;
    }
    return path.matches("word/document\\d*\\.xml|content\\.xml|xl/.*|ppt/slides/.*")
        ? TextLocation.BODY
        : TextLocation.HIDDEN_DATA;
  }

  /** A date in a cell is stored as a number, so it is read again as it is displayed. */
  private void readFormattedCells(byte[] content) throws IOException {
    try (XSSFEventBasedExcelExtractor cells =
        new XSSFEventBasedExcelExtractor(OPCPackage.open(new ByteArrayInputStream(content)))) {
      cells.setLocale(Locale.UK);
      String displayed = cells.getText();
      if (displayed == null) {
        throw new IOException("The cells cannot be read");
      }
      text.add(
          TextLocation.BODY,
          Arrays.stream(displayed.split("[\t\n]"))
              .filter(cell -> cell.matches(".*\\d.*"))
              .collect(Collectors.joining("\n")));
    } catch (OpenXML4JException | XmlException damaged) {
      throw new IOException(damaged);
    }
  }
}
