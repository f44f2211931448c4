package org.candour.document.write.pdf;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import org.apache.poi.xwpf.usermodel.XWPFDocument;
import org.apache.poi.xwpf.usermodel.XWPFParagraph;
import org.apache.poi.xwpf.usermodel.XWPFRun;
import org.apache.poi.xwpf.usermodel.XWPFTable;
import org.apache.xmlbeans.XmlException;
import org.candour.document.write.drawing.Drawing;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A paper as a Word document, as another program reads it")
class DocxWriterTest {
  private static final GeneratedPaper PAPER =
      new GeneratedPaper(
          "Minutes of the <Panel> & others",
          "OFFICIAL-SENSITIVE",
          List.of(
              new Passage.Words("Nguyễn Thị Hoa said:\n“It was \u0007not known.”"),
              new Passage.Heading("Who was there"),
              new Passage.Points(List.of("Zoë Wałęsa", "مريم")),
              new Passage.Answer("Decided", "A review."),
              new Passage.Table(
                  "Actions", List.of("What", "By"), List.of(List.of("Write\nto them", "1 May")))));

  private static byte[] written(GeneratedPaper paper) throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    new DocxWriter().write(paper, out);
    return out.toByteArray();
  }

  private static XWPFDocument read(GeneratedPaper paper) throws IOException {
    return new XWPFDocument(new ByteArrayInputStream(written(paper)));
  }

  private static String styled(XWPFDocument document, XWPFParagraph paragraph) {
    return document.getStyles().getStyle(paragraph.getStyle()).getName()
        + ": "
        + paragraph.getText();
  }

  @Test
  void has_its_text_under_real_headings() throws IOException {
    try (XWPFDocument document = read(PAPER)) {
      assertEquals(
          List.of(
              "heading 1: Minutes of the <Panel> & others",
              "Normal: Nguyễn Thị Hoa said:\n“It was not known.”",
              "heading 2: Who was there",
              "List Bullet: Zoë Wałęsa",
              "List Bullet: مريم",
              "heading 3: Decided",
              "Normal: A review."),
          document.getParagraphs().stream()
              .filter(paragraph -> paragraph.getStyle() != null)
              .map(paragraph -> styled(document, paragraph))
              .toList());
    }
  }

  @Test
  void has_pictures_with_alternative_text() throws IOException {
    Drawing drawing = new Drawing(40, 20, "Ann & \"Bob\"", List.of());
    try (XWPFDocument document =
        read(new GeneratedPaper("Report", "", List.of(new Passage.Picture(drawing))))) {
      XWPFRun run = document.getParagraphs().get(1).getRuns().get(0);
      assertThat(run.getEmbeddedPictures().get(0).getPictureData().getData())
          .isEqualTo(drawing.toPng());
      assertThat(run.getCTR().getDrawingArray(0).getInlineArray(0).getDocPr().getDescr())
          .isEqualTo(drawing.description());
    }
  }

  @Test
  void has_tables_whose_header_rows_repeat_on_each_page() throws IOException {
    try (XWPFDocument document = read(PAPER)) {
      XWPFTable table = document.getTables().get(0);
      assertTrue(table.getRow(0).isRepeatHeader());
      assertEquals("By", table.getRow(0).getCell(1).getText());
      assertEquals("Write\nto them", table.getRow(1).getCell(0).getText());
    }
  }

  @Test
  void says_its_title_its_language_its_marking_and_the_page() throws IOException, XmlException {
    try (XWPFDocument document = read(PAPER)) {
      assertEquals(PAPER.title(), document.getProperties().getCoreProperties().getTitle());
      assertEquals(
          "en-GB",
          document.getStyle().getDocDefaults().getRPrDefault().getRPr().getLangArray(0).getVal());
      assertEquals("OFFICIAL-SENSITIVE", document.getHeaderList().get(0).getText().strip());
      assertTrue(document.getFooterList().get(0).getText().strip().startsWith("Page 1 of 1"));
    }
  }

  @Test
  void is_the_same_file_whenever_it_is_written() throws IOException {
    assertArrayEquals(written(PAPER), written(PAPER));
  }

  @Test
  void keeps_a_line_break_that_was_pasted_from_word() throws IOException {
    Passage pasted = new Passage.Words("at\013home");
    try (XWPFDocument document = read(new GeneratedPaper("Letter", "", List.of(pasted)))) {
      assertThat(document.getParagraphs().get(1).getText()).isEqualTo("at\nhome");
    }
  }
}
