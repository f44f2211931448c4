package org.candour.document.read.inspect;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Collections;
import java.util.Locale;
import java.util.regex.Pattern;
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
      if (workbook) {
        readRows(content);
      }
      for (ZipArchiveEntry entry : Collections.list(zip.getEntries())) {
        try (InputStream part = zip.getInputStream(entry)) {
          readPart(entry.getName(), part.readAllBytes());
        }
      }
    }
  }

  private void readPart(String name, byte[] content) {
    String path = name.toLowerCase(Locale.ROOT);
    if (content.length == 0 || FORMATTING.matcher(path).matches()) {
      return;
    }
    text.add(TextBlock.ofStructure(name));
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

  /**
   * A date is stored as a number, and a repeated cell only once, so the rows are also read as they
   * are displayed.
   */
  private void readRows(byte[] content) {
    String displayed;
    try (XSSFEventBasedExcelExtractor cells =
        new XSSFEventBasedExcelExtractor(OPCPackage.open(new ByteArrayInputStream(content)))) {
      cells.setLocale(Locale.UK);
      cells.setIncludeHeadersFooters(false);
      cells.setIncludeTextBoxes(false);
      displayed = cells.getText();
    } catch (IOException | OpenXML4JException | XmlException | RuntimeException damaged) {
      displayed = null;
    }
    if (displayed == null) {
      text.addUnchecked(UncheckedKind.UNREADABLE_PART);
    }
    text.add(TextLocation.BODY, displayed);
  }
}
