package org.candour.application.cases.returns;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import org.apache.poi.xwpf.usermodel.XWPFDocument;
import org.apache.poi.xwpf.usermodel.XWPFParagraph;
import org.apache.poi.xwpf.usermodel.XWPFTable;
import org.apache.poi.xwpf.usermodel.XWPFTableCell;
import org.apache.xmlbeans.XmlException;
import org.apache.xmlbeans.XmlObject;
import org.candour.document.write.pdf.DocxWriter;

/** A blank Word form that a test fills in with POI, which shares no code with the writer. */
public record FilledForm(XWPFDocument document) {
  public static FilledForm of(WordForm form) throws IOException {
    ByteArrayOutputStream blank = new ByteArrayOutputStream();
    new DocxWriter().write(form.paper(), blank);
    return new FilledForm(new XWPFDocument(new ByteArrayInputStream(blank.toByteArray())));
  }

  XWPFTable table(String heading) {
    return document.getTables().stream()
        .filter(table -> table.getRow(0).getCell(0).getText().startsWith(heading))
        .findFirst()
        .orElseThrow();
  }

  XWPFTableCell box(String heading) {
    return table(heading).getRow(1).getCell(0);
  }

  public FilledForm answer(String heading, String text) {
    return row(heading, 1, text);
  }

  /** Fills a row of the table with this first heading. A line feed starts a new paragraph. */
  public FilledForm row(String heading, int row, String... cells) {
    for (int i = 0; i < cells.length; i++) {
      XWPFTableCell cell = table(heading).getRow(row).getCell(i);
      String[] lines = cells[i].split("\n", -1);
      for (int line = 0; line < lines.length; line++) {
        (line == 0 ? cell.getParagraphs().get(0) : cell.addParagraph())
            .createRun()
            .setText(lines[line]);
      }
    }
    return this;
  }

  FilledForm below(String heading, String text) {
    ((XWPFParagraph) document.getBodyElements().get(document.getPosOfTable(table(heading)) + 1))
        .createRun()
        .setText(text);
    return this;
  }

  FilledForm without(String heading) {
    document.removeBodyElement(document.getPosOfTable(table(heading)));
    return this;
  }

  /** Replaces what a box holds with some WordprocessingML. */
  FilledForm holding(String heading, String blocks) throws XmlException {
    box(heading).getCTTc().set(fragment(blocks));
    return this;
  }

  /** Adds paragraphs to the end of the form, given the WordprocessingML inside each. */
  FilledForm ending(String... paragraphs) throws XmlException {
    for (String runs : paragraphs) {
      document.createParagraph().getCTP().set(fragment(runs));
    }
    return this;
  }

  private static XmlObject fragment(String xml) throws XmlException {
    return XmlObject.Factory.parse(
        "<xml-fragment xmlns:w='http://schemas.openxmlformats.org/wordprocessingml/2006/main' xmlns:v='urn:schemas-microsoft-com:vml'>"
            + xml
            + "</xml-fragment>");
  }

  public byte[] bytes() throws IOException {
    ByteArrayOutputStream file = new ByteArrayOutputStream();
    document.write(file);
    return file.toByteArray();
  }
}
