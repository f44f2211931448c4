package org.candour.document.write.pdf;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.pdfbox.Loader;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.pdmodel.interactive.action.PDActionGoTo;
import org.apache.pdfbox.pdmodel.interactive.annotation.PDAnnotation;
import org.apache.pdfbox.pdmodel.interactive.annotation.PDAnnotationLink;
import org.apache.pdfbox.pdmodel.interactive.documentnavigation.destination.PDPageDestination;
import org.apache.pdfbox.pdmodel.interactive.documentnavigation.outline.PDOutlineItem;
import org.apache.pdfbox.text.PDFTextStripper;
import org.apache.poi.xwpf.extractor.XWPFWordExtractor;
import org.apache.poi.xwpf.usermodel.ParagraphAlignment;
import org.apache.poi.xwpf.usermodel.XWPFDocument;
import org.apache.poi.xwpf.usermodel.XWPFParagraph;
import org.apache.poi.xwpf.usermodel.XWPFTable;
import org.candour.document.write.chart.BarGrid;
import org.candour.document.write.chart.Chart;
import org.candour.document.write.convert.LibreOffice;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ReportStyleTest {
  private static final PdfPrinter PRINTER = new PdfPrinter();
  private static final GeneratedPaper REPORT = report(30);

  private static GeneratedPaper report(int actions) {
    return SampleReport.of(
        "Annual report", "Aldermere Safeguarding Partnership", "", true, actions);
  }

  @Test
  void contentsLinksAndBookmarksLeadToEachChapter() throws IOException {
    byte[] pdf = pdf(REPORT);
    List<String> pages = pages(pdf);
    assertContents(pages.get(1), pages);
    assertThat(pages.get(0).strip())
        .startsWith("Aldermere Safeguarding Partnership Annual report")
        .doesNotContain("<report>");
    assertThat(pages.subList(1, pages.size() - 1))
        .allSatisfy(
            page ->
                assertThat(page)
                    .contains("Partnership: the board's <report>")
                    .hasSizeGreaterThan(600));
    try (PDDocument document = Loader.loadPDF(pdf)) {
      List<PDAnnotation> links = document.getPage(1).getAnnotations();
      PDOutlineItem bookmark = document.getDocumentCatalog().getDocumentOutline().getFirstChild();
      for (int i = 0; i < SampleReport.CHAPTERS.size(); i++) {
        PDActionGoTo action = (PDActionGoTo) ((PDAnnotationLink) links.get(i)).getAction();
        bookmark = bookmark.getNextSibling();
        assertThat(((PDPageDestination) action.getDestination()).retrievePageNumber())
            .isEqualTo(pageOf(i, pages) - 1)
            .isEqualTo(document.getPages().indexOf(bookmark.findDestinationPage(document)));
      }
    }
  }

  @Tag("long")
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void draftWithLongNamesIsAccessibleAndMarkedOnEveryPage(boolean covered) throws IOException {
    byte[] pdf =
        pdf(SampleReport.of(SampleReport.LONG_NAME, SampleReport.LONG_NAME, "DRAFT", covered, 30));
    assertThat(PdfChecker.findings(pdf)).isEmpty();
    assertThat(pages(pdf)).allSatisfy(page -> assertThat(page).contains("DRAFT"));
    assertThat(pages(pdf).get(covered ? 1 : 0)).contains("The year in brief");
  }

  @Test
  void wordHasRealHeadingsAndTables() throws IOException {
    try (XWPFDocument word = new XWPFDocument(new ByteArrayInputStream(word(REPORT)))) {
      assertThat(word.getParagraphs())
          .filteredOn(paragraph -> "Heading1".equals(paragraph.getStyle()))
          .extracting(XWPFParagraph::getText)
          .hasSize(6)
          .startsWith("1. Reviews & learning");
      XWPFTable money =
          word.getTables().stream()
              .filter(table -> table.getText().contains("£900"))
              .findFirst()
              .orElseThrow();
      assertThat(money.getRow(0).isRepeatHeader()).isTrue();
      XWPFParagraph total = money.getRow(3).getCell(2).getParagraphs().get(0);
      assertThat(total.getAlignment()).isEqualTo(ParagraphAlignment.RIGHT);
      assertThat(total.getRuns().get(0).isBold()).isTrue();
    }
  }

  @Tag("long")
  @ParameterizedTest
  @ValueSource(ints = {3, 30, 75})
  void pageNumbersStoredInWordAreTrue(int actions) throws Exception {
    byte[] word = word(report(actions));
    byte[] converted = LibreOffice.save(word, "docx", "MS Word 2007 XML", "pdf");
    try (XWPFWordExtractor stored =
        new XWPFWordExtractor(new XWPFDocument(new ByteArrayInputStream(word)))) {
      assertContents(stored.getText().replaceAll("\\s+", " "), pages(converted));
    }
  }

  @Test
  void paperWithoutTheStyleLosesNoText() throws IOException {
    GeneratedPaper plain = new GeneratedPaper("Report", "", SampleReport.passages(1));
    try (XWPFWordExtractor word =
        new XWPFWordExtractor(new XWPFDocument(new ByteArrayInputStream(word(plain))))) {
      assertThat(List.of(word.getText(), String.join(" ", pages(pdf(plain)))))
          .allSatisfy(
              text ->
                  assertThat(text)
                      .contains(
                          "The year in brief",
                          "We published 5",
                          "48 of 60 actions",
                          "Counted when",
                          "Local review",
                          "Maple",
                          "What we found.",
                          "Check every adult"));
    }
  }

  @Tag("long")
  @Test
  void lastPageIsNeverBlankOrOneLine() throws IOException {
    for (int paragraphs = 24; paragraphs < 31; paragraphs++) {
      for (int lines = 1; lines <= 3; lines++) {
        List<Passage> passages =
            new ArrayList<>(Collections.nCopies(paragraphs, new Passage.Words("Agreed.")));
        passages.add(0, new Passage.Words("Noted.\n".repeat(lines).strip()));
        List<String> pages =
            pages(
                pdf(
                    new GeneratedPaper("Report", "", passages)
                        .styled(new ReportStyle("2026", "Footer", Optional.empty()))));

        assertThat(pages.get(pages.size() - 1)).contains("Agreed. Agreed. Agreed.");
      }
    }
  }

  @Test
  void noteStaysWithTheFigureThatItExplains() {
    List<Passage> passages =
        List.of(
            new Passage.Words("We closed 2."),
            new Passage.Note("Counted when closed."),
            new Passage.Words("More. ".repeat(300)));

    assertThat(ReportBlock.of(passages))
        .extracting(ReportBlock::keepWithNext)
        .containsExactly(true, false, false);
  }

  @Test
  void chartIsNotPartedFromItsNote() {
    BarGrid.Line line = new BarGrid.Line("Police", List.of(OptionalLong.of(2)), false);
    Chart chart =
        new Chart(
            "Actions",
            "2 are open",
            Optional.of(new BarGrid(List.of("Open"), List.of(line))),
            List.of("Agency", "Open"),
            List.of(List.of("Police", "2")),
            "Counted today.");

    assertThat(
            ReportBlock.of(
                Stream.concat(
                        chart.toPassages().stream(),
                        Stream.of(new Passage.Words("More. ".repeat(300))))
                    .toList()))
        .extracting(ReportBlock::keepWithNext)
        .containsExactly(true, true, false, false);
  }

  @Test
  void sentencesGetMoreWidthThanLongNames() {
    List<String> row =
        List.of(
            "Give GP surgeries a one-page guide on sharing information without consent.",
            "Hornbeam",
            "Bedfordshire, Luton and Milton Keynes Integrated Care Board",
            "September 2026");

    assertThat(
            ColumnWidths.inReport(
                    new Passage.Table(
                        "Actions", List.of("Action", "From", "Owner", "Due"), List.of(row)))
                .get(0))
        .isGreaterThan(42);
  }

  private static void assertContents(String contents, List<String> pages) {
    for (int i = 0; i < SampleReport.CHAPTERS.size(); i++) {
      assertThat(contents).contains(SampleReport.CHAPTERS.get(i) + " " + pageOf(i, pages) + " ");
    }
  }

  private static int pageOf(int chapter, List<String> pages) {
    String title = (chapter + 1) + ". " + SampleReport.CHAPTERS.get(chapter);
    return 1
        + IntStream.range(0, pages.size())
            .filter(i -> pages.get(i).contains(title))
            .max()
            .orElseThrow();
  }

  private static List<String> pages(byte[] pdf) throws IOException {
    try (PDDocument document = Loader.loadPDF(pdf)) {
      PDFTextStripper text = new PDFTextStripper();
      text.setPageEnd("\f");
      return Arrays.stream(text.getText(document).split("\f"))
          .map(page -> page.replaceAll("\\s+", " ") + " ")
          .toList();
    }
  }

  private static byte[] pdf(GeneratedPaper paper) throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    PRINTER.print(paper, out);
    return out.toByteArray();
  }

  private static byte[] word(GeneratedPaper paper) throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    new DocxWriter().write(paper, out);
    return out.toByteArray();
  }
}
