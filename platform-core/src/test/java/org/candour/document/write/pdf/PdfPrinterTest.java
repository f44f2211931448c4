package org.candour.document.write.pdf;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.document.write.pdf.PrintedFile.attached;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.apache.pdfbox.Loader;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.pdmodel.PDPage;
import org.apache.pdfbox.pdmodel.PDPageContentStream;
import org.apache.pdfbox.pdmodel.common.PDRectangle;
import org.apache.pdfbox.pdmodel.encryption.AccessPermission;
import org.apache.pdfbox.pdmodel.encryption.StandardProtectionPolicy;
import org.apache.pdfbox.rendering.PDFRenderer;
import org.apache.pdfbox.text.PDFTextStripper;
import org.candour.document.read.upload.UploadReader;
import org.candour.document.worker.FileContent;
import org.candour.document.write.pdf.Booklet.Body;
import org.candour.document.write.pdf.Booklet.Part;
import org.candour.document.write.pdf.Booklet.Place;
import org.candour.document.write.pdf.Booklet.UnprintableReason;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("Many papers are printed as one, with a number on each page")
class PdfPrinterTest {
  private static final PdfPrinter PRINTER = new PdfPrinter();

  private static final class Made {
    private final byte[] pdf;
    private final List<Place> places;

    private Made(byte[] pdf, List<Place> places) {
      this.pdf = pdf;
      this.places = places;
    }

    List<Place> places() {
      return places;
    }

    String page(int number) throws IOException {
      try (PDDocument all = Loader.loadPDF(pdf)) {
        PDFTextStripper text = new PDFTextStripper();
        text.setStartPage(number);
        text.setEndPage(number);
        return text.getText(all);
      }
    }

    int pages() throws IOException {
      try (PDDocument all = Loader.loadPDF(pdf)) {
        return all.getNumberOfPages();
      }
    }

    /**
     * Checks for ink in a 20-point square around a position measured from the bottom of the page.
     */
    boolean inkAt(int number, float x, float y) throws IOException {
      try (PDDocument all = Loader.loadPDF(pdf)) {
        BufferedImage page = new PDFRenderer(all).renderImage(number - 1);
        int high = page.getHeight();
        return IntStream.rangeClosed(-10, 10)
            .anyMatch(
                down ->
                    IntStream.rangeClosed(-10, 10)
                        .anyMatch(
                            right ->
                                (page.getRGB((int) x + right, high - (int) y + down) & 0xff)
                                    < 128));
      }
    }
  }

  private static Made print(Booklet booklet) throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    List<Place> places = PRINTER.print(booklet, Optional.empty(), out, done -> {}).places();
    return new Made(out.toByteArray(), places);
  }

  private static Booklet of(Part... parts) {
    return PrintedFile.booklet("OFFICIAL-SENSITIVE", 2, List.of(parts));
  }

  private static Part written(String title, int pages, Passage... passages) {
    return new Part("", title, "", new Body.Written(List.of(passages)), pages);
  }

  private static final Passage ANSWER =
      new Passage.Answer("What is known?", "Nguyễn Thị Hoa and Zoë Wałęsa were seen <b>& heard.");

  @Test
  void names_come_right_and_nothing_in_a_text_is_read_as_markup() throws IOException {
    Made made = print(of(written("Police", 0, ANSWER)));
    assertTrue(
        made.page(3).contains("Nguyễn Thị Hoa and Zoë Wałęsa were seen <b>& heard."), made.page(3));
    Made apart = print(of(written("Police", 0, new Passage.Words("Zoe\u0308"))));
    assertTrue(apart.page(3).contains("Zoë"), apart.page(3));
    assertTrue(made.page(3).contains("OFFICIAL-SENSITIVE"));
    assertTrue(made.page(3).contains("Page 3 of 3"));
    assertTrue(made.page(1).contains("Police 3"), made.page(1));
  }

  @Test
  void unprintable_characters_are_reported() throws IOException {
    Made made = print(of(written("Police", 0, new Passage.Words("A \u0378\u0379 B"))));
    assertTrue(made.page(3).contains("A [letters that cannot be printed] B"), made.page(3));
    assertTrue(made.page(3).contains("Read this part on its page"));
  }

  @Test
  void a_long_text_cuts_no_word_of_the_columns_beside_it() throws IOException {
    List<String> heads = List.of("Day", "Agency", "What happened", "Source");
    List<String> row =
        List.of("30 September 2025", "Northamptonshire", "They called. ".repeat(60), "Midwife");
    String page = print(of(written("All", 0, new Passage.Table("", heads, List.of(row))))).page(3);
    for (String word : List.of("Agency", "Source", "September", "Northamptonshire", "Midwife")) {
      assertTrue(page.contains(word), page);
    }
  }

  @Test
  void a_withheld_part_does_not_move_the_other_parts() throws IOException {
    String text = "It was told to the school. ".repeat(400);
    Part last = written("Last", 0, ANSWER);
    Made whole = print(of(written("Long", 0, new Passage.Words(text)), last));
    int pages = whole.places().get(0).pages();
    assertTrue(pages > 1);
    Made other = print(of(new Part("", "Long", "", new Body.Missing("Not for you."), pages), last));
    assertEquals(whole.places().get(1).first(), other.places().get(1).first());
    assertEquals(whole.pages(), other.pages());
    assertFalse(other.page(3).contains("school"));
  }

  /** Prints a cover and a summary that each have one page kept for this many lines. */
  private static Made withFrontLines(int lines) throws IOException {
    List<Passage> text =
        IntStream.rangeClosed(1, lines)
            .<Passage>mapToObj(line -> new Passage.Words("Line " + line + "."))
            .toList();
    return print(
        new Booklet(
            "Pack",
            "OFFICIAL",
            "Page",
            new Booklet.Cover(Optional.empty(), "Panel", "", places -> text, 1),
            List.of(
                new Part("", "Summary", "", new Body.Referring(places -> text), 1),
                written("Last", 1, ANSWER))));
  }

  @Test
  void a_cover_or_summary_that_has_grown_keeps_its_pages_in_smaller_type() throws IOException {
    Made made = withFrontLines(42);
    assertEquals(3, made.pages());
    for (int page : List.of(1, 2)) {
      assertTrue(made.page(page).contains("Line 42."), made.page(page));
      assertFalse(made.page(page).contains("does not fit"));
    }
  }

  @Test
  void a_cover_or_summary_that_cannot_fit_says_where_to_read_the_rest() throws IOException {
    Made made = withFrontLines(54);
    assertEquals(3, made.pages());
    for (int page : List.of(1, 2)) {
      assertTrue(made.page(page).contains("Line 40."), made.page(page));
      assertTrue(made.page(page).contains("The rest does not fit"), made.page(page));
    }
  }

  @Test
  void a_part_that_overflows_its_reserved_pages_is_not_printed() {
    String text = "It was told to the school. ".repeat(400);
    assertThrows(
        PdfPrinter.PageOverflowException.class,
        () -> print(of(written("Long", 1, new Passage.Words(text)))));
  }

  /** Builds a page that displays a black square in its upper left corner. */
  private static byte[] square(int turn, boolean cut) throws IOException {
    try (PDDocument file = new PDDocument()) {
      PDPage page = new PDPage(new PDRectangle(0, 0, 400, 600));
      page.setRotation(turn);
      float x = turn == 0 ? 0 : turn == 90 ? 0 : 340;
      float y = turn == 0 ? 540 : 0;
      if (cut) {
        page.setCropBox(new PDRectangle(100, 100, 200, 300));
        x = 100;
        y = 340;
      }
      file.addPage(page);
      try (PDPageContentStream ink = new PDPageContentStream(file, page)) {
        ink.addRect(x, y, 60, 60);
        ink.fill();
      }
      return bytes(file);
    }
  }

  private static byte[] bytes(PDDocument file) throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    file.save(out);
    return out.toByteArray();
  }

  @Test
  void attached_pages_are_upright() throws IOException {
    Made made =
        print(
            of(
                attached("Plain.pdf", "application/pdf", square(0, false)),
                attached("Turned.pdf", "application/pdf", square(90, false)),
                attached("Cut.pdf", "application/pdf", square(0, true))));
    assertEquals(List.of(3, 4, 5), made.places().stream().map(Place::first).toList());
    assertTrue(made.page(4).contains("Turned.pdf"));
    // each page is scaled to fit and centred
    assertTrue(made.inkAt(3, 75 + 25, 763 - 25), "plain");
    assertTrue(made.inkAt(4, 40 + 25 + 6, 516 - 25), "turned");
    assertTrue(made.inkAt(5, 75 + 25, 763 - 25), "cut");
  }

  private static final byte[] FOR_A_CERTIFICATE =
      """
      %PDF-1.7
      1 0 obj
      <</Type /Catalog /Pages 2 0 R>>
      endobj
      2 0 obj
      <</Type /Pages /Kids [] /Count 0>>
      endobj
      3 0 obj
      <</Filter /Adobe.PubSec /SubFilter /adbe.pkcs7.s4 /V 2 /Recipients [<00>]>>
      endobj
      xref
      0 4
      0000000000 65535 f\s
      0000000009 00000 n\s
      0000000056 00000 n\s
      0000000106 00000 n\s
      trailer
      <</Size 4 /Root 1 0 R /Encrypt 3 0 R /ID [<00> <00>]>>
      startxref
      197
      %%EOF
      """
          .getBytes(StandardCharsets.US_ASCII);

  @Test
  void a_certificate_encrypted_file_counts_as_locked() throws IOException {
    assertTrue(UploadReader.UNOWNED.isLocked(FileContent.of(FOR_A_CERTIFICATE)));
    Made made = print(of(attached("Letter.pdf", "application/pdf", FOR_A_CERTIFICATE)));
    assertEquals(Optional.of(UnprintableReason.LOCKED), made.places().get(0).unfit());
  }

  @Test
  void a_file_that_is_not_printed_says_why_and_has_no_page() throws IOException {
    byte[] locked;
    try (PDDocument file = Loader.loadPDF(square(0, false))) {
      file.protect(new StandardProtectionPolicy("owner", "reader", new AccessPermission()));
      locked = bytes(file);
    }
    Made made =
        print(
            of(
                attached("Notes.docx", "application/msword", new byte[10]),
                attached("Locked.pdf", "application/pdf", locked),
                attached("Broken.pdf", "application/pdf", new byte[100]),
                written("Police", 0, ANSWER)));
    assertEquals(
        List.of(
            Optional.of(UnprintableReason.KIND),
            Optional.of(UnprintableReason.LOCKED),
            Optional.of(UnprintableReason.DAMAGED),
            Optional.empty()),
        made.places().stream().map(Place::unfit).toList());

    assertEquals(3, made.places().get(3).first());
  }

  @Test
  void a_booklet_of_nothing_but_such_files_has_its_contents() throws IOException {
    Made made = print(of(attached("Notes.docx", "application/msword", new byte[10])));
    assertEquals(2, made.pages());
    assertEquals(Optional.of(UnprintableReason.KIND), made.places().get(0).unfit());
  }

  @Test
  void no_control_character_joins_words() throws IOException {
    String controls = "\0\1\7\b\t\16\33\37\177\u0085\u009f\u2028";
    Passage[] lines =
        controls
            .chars()
            .mapToObj(control -> new Passage.Words("room " + control + (char) control + "5"))
            .toArray(Passage[]::new);

    String page = print(of(written("Police", 0, lines))).page(3);

    controls
        .chars()
        .forEach(control -> assertThat(page).containsPattern("room " + control + "\\s+5"));
  }

  @Test
  void a_line_break_from_word_starts_a_new_line() throws IOException {
    Made made = print(of(written("Police", 0, new Passage.Words("seen\013at\fhome"))));

    assertThat(made.page(3).lines()).containsSequence("seen", "at", "home");
  }
}
