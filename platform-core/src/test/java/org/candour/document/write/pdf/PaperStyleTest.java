package org.candour.document.write.pdf;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.text.BreakIterator;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.apache.pdfbox.Loader;
import org.apache.pdfbox.cos.COSName;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.pdmodel.PDResources;
import org.apache.pdfbox.text.PDFTextStripper;
import org.apache.poi.xwpf.extractor.XWPFWordExtractor;
import org.apache.poi.xwpf.usermodel.XWPFDocument;
import org.candour.document.write.pdf.Passage.Labelled;
import org.junit.jupiter.api.Test;

class PaperStyleTest {
  private static final PdfPrinter PRINTER = new PdfPrinter();
  private static final List<String> TEXTS =
      List.of(
          "Local child safeguarding practice review",
          "Is a national review needed?",
          "Referral, 4 Jan 2027",
          "Աննա Tan",
          "Train health visitors.",
          "30 Dec 2026 at 9:30am",
          "Was the child seen? Yes",
          "The incident",
          "No return had been received.",
          "Checked 21 Jan 2027",
          "Standing item",
          "12 Jan 2027",
          "Leaving care",
          "Amara Cole confirmed");

  @Test
  void pdfWordAndPlainPassagesHaveEveryLabelNoteAndNestedText() throws IOException {
    GeneratedPaper paper = SamplePaper.of(SamplePaper.passages());
    ByteArrayOutputStream docx = new ByteArrayOutputStream();
    new DocxWriter().write(paper, docx);
    Files.write(
        Files.createDirectories(Path.of("target/printed")).resolve("paper.docx"),
        docx.toByteArray());

    try (XWPFWordExtractor word =
        new XWPFWordExtractor(new XWPFDocument(new ByteArrayInputStream(docx.toByteArray())))) {
      assertThat(word.getText())
          .contains(TEXTS)
          .contains("Draft: not signed off", SamplePaper.HEADER);
    }
    assertThat(String.join(" ", pages(paper.passages())))
        .contains(TEXTS)
        .contains("4 Example Road, Aldermere · 01632 960 100");
    assertThat(plain(paper.passages())).contains(TEXTS);
  }

  @Test
  void rewritingReachesEveryTextAndKeepsTheLayout() {
    List<Passage> passages = SamplePaper.passages();

    assertThat(plain(new PassageRewriter(text -> text.toUpperCase(Locale.UK)).rewrite(passages)))
        .isEqualTo(plain(passages).toUpperCase(Locale.UK));
    assertThat(new PassageRewriter(text -> text).rewrite(passages)).isEqualTo(passages);
  }

  @Test
  void longReturnIsWholeAndEachPageHasItsAgencyTheDraftAndItsNumber() throws IOException {
    List<String> pages = pages(List.of(SamplePaper.agencyReturn(100)));

    assertThat(pages).hasSize(3);
    for (int i = 0; i < pages.size(); i++) {
      assertThat(pages.get(i))
          .contains(
              "Aldermere Council",
              "Draft: not signed off · OFFICIAL-SENSITIVE",
              "Page " + (i + 1) + " of 3");
      assertThat(pages.get(i).contains(SamplePaper.HEADER)).isEqualTo(i > 0);
    }
    assertThat(String.join(" ", pages).split("explanation", -1)).hasSize(101);
  }

  @Test
  void longTableRepeatsItsHeading() throws IOException {
    assertThat(pages(List.of(SamplePaper.chronology(30))))
        .hasSize(2)
        .allMatch(page -> page.contains("Date and age"));
  }

  @Test
  void headingStaysWithItsFirstRowAndTheOtherRowsRunOn() throws IOException {
    Labelled.Row row = Labelled.Row.named("Police", new Passage.Words(SamplePaper.PROSE.repeat(6)));
    Passage rows = new Labelled(Collections.nCopies(2, row));

    assertThat(pagesAfter(20, new Passage.Heading("Agencies"), rows).get(0))
        .containsOnlyOnce("Police")
        .contains("Agencies");
    assertThat(pagesAfter(23, new Passage.Heading("Agencies"), rows).get(0))
        .doesNotContain("Agencies");
  }

  @Test
  void shortTableStaysOnOnePage() throws IOException {
    assertThat(pagesAfter(19, SamplePaper.chronology(6)).get(0)).doesNotContain("Date and age");
  }

  @Test
  void fallbackFontIsEmbeddedOnlyWhenALetterNeedsIt() throws IOException {
    assertThat(fonts("Nguyễn Thị Hạnh")).contains("Carlito").doesNotContain("DejaVu");
    assertThat(fonts("Աննա")).contains("DejaVu");
  }

  @Test
  void linesBreakBetweenWordsAndNotWithinTimesOrReferences() {
    String text = "The Panel’s  9:30am call-out AL-2027-0005";
    LineBreaker breaker = new LineBreaker();
    breaker.setText(text);
    List<String> pieces = new ArrayList<>();
    for (int from = 0, to = breaker.next();
        to != BreakIterator.DONE;
        from = to, to = breaker.next()) {
      pieces.add(text.substring(from, to));
    }

    assertThat(pieces)
        .containsExactly("The ", "Panel’s  ", "9:30am ", "call-", "out ", "AL-2027-0005");
  }

  private static String plain(List<Passage> passages) {
    return String.join(" ", passages.stream().flatMap(PlainPassages::texts).toList());
  }

  private static List<String> pagesAfter(int lines, Passage... passages) throws IOException {
    Stream<Passage> filler =
        Stream.<Passage>generate(() -> new Passage.Lead("Agreed.")).limit(lines);
    return pages(Stream.concat(filler, Stream.of(passages)).toList());
  }

  private static String fonts(String name) throws IOException {
    try (PDDocument document = print(List.of(new Passage.Words(name)))) {
      PDResources resources = document.getPage(0).getResources();
      StringBuilder names = new StringBuilder();
      for (COSName font : resources.getFontNames()) {
        names.append(resources.getFont(font).getName());
      }
      return names.toString();
    }
  }

  private static List<String> pages(List<Passage> passages) throws IOException {
    try (PDDocument document = print(passages)) {
      PDFTextStripper text = new PDFTextStripper();
      text.setPageEnd("\f");
      return Arrays.stream(text.getText(document).split("\f", -1))
          .filter(page -> !page.isEmpty())
          .map(page -> page.replaceAll("\\s+", " "))
          .toList();
    }
  }

  private static PDDocument print(List<Passage> passages) throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    PRINTER.print(SamplePaper.of(passages), out);
    return Loader.loadPDF(out.toByteArray());
  }
}
