package org.candour.document.write.pdf;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.apache.pdfbox.Loader;
import org.apache.pdfbox.cos.COSArray;
import org.apache.pdfbox.cos.COSDictionary;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.pdmodel.PDPage;
import org.apache.pdfbox.pdmodel.documentinterchange.logicalstructure.PDMarkedContentReference;
import org.apache.pdfbox.pdmodel.documentinterchange.logicalstructure.PDParentTreeValue;
import org.apache.pdfbox.pdmodel.documentinterchange.logicalstructure.PDStructureElement;
import org.apache.pdfbox.pdmodel.documentinterchange.logicalstructure.PDStructureTreeRoot;
import org.apache.pdfbox.pdmodel.interactive.annotation.PDAnnotation;
import org.apache.pdfbox.pdmodel.interactive.annotation.PDAnnotationLink;
import org.apache.pdfbox.pdmodel.interactive.documentnavigation.destination.PDPageDestination;
import org.apache.pdfbox.text.PDFTextStripper;
import org.candour.document.write.pdf.Booklet.Body;
import org.candour.document.write.pdf.Booklet.Part;
import org.candour.document.write.pdf.Booklet.Place;
import org.candour.document.write.pdf.Booklet.Printed;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@DisplayName("A long document is printed in segments that join into one PDF")
class LongDocumentTest {
  private static final int ROWS = 400;
  private static final int ANSWERS = 30;
  private static final List<Integer> PROGRESS = new ArrayList<>();
  private static final List<String> PAGES = new ArrayList<>();

  private static byte[] pdf;
  private static Printed printed;

  private static Booklet booklet(int rowCount) {
    List<Passage> answers = new ArrayList<>();
    for (int i = 0; i < ANSWERS; i++) {
      answers.add(new Passage.Answer("Question-" + i + "?", "It was known. ".repeat(i * 37 % 160)));
    }
    String event = " Seen at home with the family, nothing of note.".repeat(6);
    List<List<String>> rows =
        IntStream.range(0, rowCount)
            .mapToObj(i -> List.of("3 March 2025", "Police", "", "", "Row-" + i + event, "", ""))
            .toList();
    List<String> heads = List.of("Date", "Agency", "Time", "Source", "Event", "Meaning", "Note");
    Passage table = new Passage.Table("Chronology", heads, rows);
    return PrintedFile.booklet(
        "OFFICIAL-SENSITIVE",
        0,
        List.of(
            new Part("", "Answers", "", new Body.Written(answers), 0),
            new Part("", "Chronology", "", new Body.Written(List.of(table)), 0)));
  }

  @BeforeAll
  static void print() throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    printed =
        new PdfPrinter()
            .print(
                booklet(ROWS), Optional.empty(), out, progress -> PROGRESS.add(progress.percent()));
    pdf = out.toByteArray();
    try (PDDocument document = Loader.loadPDF(pdf)) {
      PDFTextStripper text = new PDFTextStripper();
      text.setPageEnd("\f");
      PAGES.addAll(List.of(text.getText(document).split("\f", -1)));
    }
  }

  @Test
  void every_answer_and_row_is_printed_once_on_the_page_reported_for_it() {
    List<Place> places = printed.places();
    assertThat(pagesOf("Question-\\d+")).hasSize(ANSWERS).isEqualTo(places.get(0).marks());
    assertThat(pagesOf("Row-\\d+")).hasSize(ROWS).isEqualTo(places.get(1).marks());
  }

  @Test
  void the_table_fills_every_page_and_repeats_its_header() {
    Place table = printed.places().get(1);
    List<Integer> rowPages = pagesOf("Row-\\d+");
    List<Long> rowsPerPage = new ArrayList<>();
    for (int page = table.first() + 1; page < printed.pages(); page++) {
      rowsPerPage.add(rowPages.stream().filter(Integer.valueOf(page)::equals).count());
      assertThat(PAGES.get(page - 1))
          .contains("Date Agency", "Page " + page + " of " + printed.pages());
    }
    assertThat(rowsPerPage).containsOnly(rowsPerPage.get(0));
  }

  @Test
  void the_contents_link_to_each_part() throws IOException {
    List<Integer> targets = new ArrayList<>();
    try (PDDocument document = Loader.loadPDF(pdf)) {
      for (PDAnnotation link : document.getPage(0).getAnnotations()) {
        PDPageDestination target = (PDPageDestination) ((PDAnnotationLink) link).getDestination();
        targets.add(target.retrievePageNumber() + 1);
      }
    }
    assertThat(targets).isEqualTo(printed.places().stream().map(Place::first).toList());
  }

  @Test
  @Tag("long")
  void it_conforms_to_pdf_ua() throws IOException {
    assertThat(PdfChecker.findings(pdf)).isEmpty();
  }

  @Test
  void a_screen_reader_gets_from_each_page_to_its_own_tags() throws IOException {
    try (PDDocument document = Loader.loadPDF(pdf)) {
      PDStructureTreeRoot root = document.getDocumentCatalog().getStructureTreeRoot();
      for (PDPage page : document.getPages()) {
        COSArray tags =
            (COSArray)
                ((PDParentTreeValue) root.getParentTree().getValue(page.getStructParents()))
                    .getCOSObject();
        for (int i = 0; i < tags.size(); i++) {
          assertThat(pagesOf(new PDStructureElement((COSDictionary) tags.getObject(i))))
              .contains(page);
        }
      }
    }
  }

  @Test
  void progress_advances_within_a_long_part() {
    assertThat(PROGRESS).isSorted().allMatch(percent -> percent < 100);
    assertThat(PROGRESS.stream().distinct()).hasSizeGreaterThan(3);
  }

  /** Laid out in one piece, these rows need several times this heap. */
  @Test
  @Tag("long")
  void fifteen_hundred_rows_are_printed_in_a_40_mb_heap() throws Exception {
    Process child =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx40m",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                SmallHeapRun.class.getName())
            .redirectErrorStream(true)
            .start();
    String output = new String(child.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

    assertThat(child.waitFor()).as(output).isZero();
    assertThat(output).contains("1500 rows");
  }

  /** Runs in its own JVM. */
  static final class SmallHeapRun {
    public static void main(String[] args) throws IOException {
      Printed result =
          new PdfPrinter()
              .print(
                  booklet(1_500),
                  Optional.empty(),
                  OutputStream.nullOutputStream(),
                  progress -> {});
      System.out.println(result.places().get(1).marks().size() + " rows");
    }

    private SmallHeapRun() {}
  }

  /** A paragraph that runs over a page break has content on both pages. */
  private static List<PDPage> pagesOf(PDStructureElement tag) {
    List<PDPage> pages = new ArrayList<>(List.of(tag.getPage()));
    for (Object content : tag.getKids()) {
      if (content instanceof PDMarkedContentReference elsewhere) {
        pages.add(elsewhere.getPage());
      }
    }
    return pages;
  }

  private static List<Integer> pagesOf(String regex) {
    List<Integer> found = new ArrayList<>();
    for (int page = 0; page < PAGES.size(); page++) {
      int number = page + 1;
      Pattern.compile(regex).matcher(PAGES.get(page)).results().forEach(hit -> found.add(number));
    }
    return found;
  }
}
