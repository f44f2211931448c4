package org.candour.document.read.inspect;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;
import java.util.Collections;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import javax.xml.stream.XMLStreamException;
import org.apache.commons.compress.archivers.zip.ZipArchiveEntry;
import org.apache.poi.openxml4j.exceptions.OpenXML4JException;
import org.apache.poi.openxml4j.opc.OPCPackage;
import org.apache.poi.xssf.extractor.XSSFEventBasedExcelExtractor;
import org.apache.xmlbeans.XmlException;
import org.candour.document.read.office.ZipContainer;

/**
 * Reads a Word, Excel, PowerPoint or OpenDocument file. It walks every part of the package, because
 * a document model exposes only the parts that it understands.
 */
record OfficePackageReader(TextInspector text) {

  /** The parts that describe the package, and embedded fonts. */
  private static final Pattern FORMATTING =
      Pattern.compile(
          "mimetype|\\[content_types]\\.xml|.*\\.odttf|.*/printersettings/.*|layout-cache");

  private static final Pattern PICTURE =
      Pattern.compile(".*\\.(png|jpe?g|gif|tiff?|bmp|emf|wmf|emz|wdp|webp|heic|svg)");

  void read(byte[] content, boolean workbook) throws IOException {
    try (ZipContainer zip = ZipContainer.of(content)) {
      for (ZipArchiveEntry entry : Collections.list(zip.getEntries())) {
        try (InputStream part = zip.getInputStream(entry)) {
          readPart(entry.getName(), part.readAllBytes());
        }
      }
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
    text.add(TextLocation.HIDDEN_DATA, name);
    if (path.matches(".*\\.(xml|rels|vml|rdf)")) {
      try {
        new OfficeXmlReader(text, locationOf(path)).read(content);
      } catch (XMLStreamException damaged) {
        text.addUnchecked(UncheckedKind.UNREADABLE_PART);
      }
    } else {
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
