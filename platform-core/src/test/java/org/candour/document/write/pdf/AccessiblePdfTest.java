package org.candour.document.write.pdf;

import static org.candour.document.write.pdf.PrintedFile.attached;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.pdmodel.PDPage;
import org.candour.document.write.drawing.Drawing;
import org.candour.document.write.pdf.Booklet.Body;
import org.candour.document.write.pdf.Booklet.Part;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("Generated PDFs conform to PDF/UA-1")
class AccessiblePdfTest {
  private static final PdfPrinter PRINTER = new PdfPrinter();
  private static final String MARKING = "OFFICIAL-SENSITIVE";
  private static final String LONG = "The family asked whether the school had told anybody. ";

  private static final Passage ANSWER =
      new Passage.Answer("What is known?", "Nguyễn Thị Hoa was seen.\n\n\t" + LONG.repeat(90));
  private static final Passage POINTS = new Passage.Points(List.of("Helen Marsh", LONG.repeat(4)));
  private static final Passage TABLE =
      new Passage.Table(
          "What happened, by day",
          List.of("Day", "Agency", "What happened", "To look at"),
          IntStream.rangeClosed(1, 30)
              .mapToObj(day -> List.of(day + " March 2025", "Police", LONG.repeat(day % 4), ""))
              .toList());

  @Test
  void a_pack_of_its_own_parts() throws IOException {
    byte[] pack =
        pack(
            "pack",
            written("Police", new Passage.Words("It has information."), ANSWER, POINTS),
            written("What happened, by day", TABLE),
            new Part("", "Not in this copy", "", new Body.Missing("It is not for you."), 2),
            attached("Notes.docx", "application/msword", new byte[10]));
    assertEquals(List.of(), PdfChecker.findings(pack));
  }

  @Test
  void a_paper_with_headings_a_table_and_a_picture_larger_than_the_page() throws IOException {
    Drawing drawing =
        new Drawing(
            1200,
            1500,
            "A \"circle\"",
            List.of(new Drawing.Circle(600, 750, 590, "#ffffff", "#000000")));
    byte[] paper =
        paper(
            "picture",
            new Passage.Words("Draft."),
            new Passage.Heading("Who was there"),
            POINTS,
            new Passage.Picture(drawing),
            ANSWER,
            TABLE);
    assertEquals(List.of(), PdfChecker.findings(paper));
  }

  @Test
  void a_paper_with_labelled_rows_facts_notes_and_rows_that_cross_pages() throws IOException {
    List<Passage> passages = new ArrayList<>(SamplePaper.passages());
    passages.add(SamplePaper.agencyReturn(50));
    passages.add(SamplePaper.chronology(25));
    passages.add(
        new Passage.Labelled(
            List.of(
                Passage.Labelled.Row.named("محمد", ANSWER),
                Passage.Labelled.Row.asked("Unanswered"))));
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    PRINTER.print(SamplePaper.of(passages), out);
    assertEquals(List.of(), PdfChecker.findings(save("labelled", out.toByteArray())));
  }

  @Test
  void a_paper_with_empty_sections_and_unprintable_characters() throws IOException {
    byte[] paper =
        paper(
            "odd",
            new Passage.Answer("Who", "王 and محمد 🙂 a\u00adb\u200b\ufeff\r\n"),
            new Passage.Answer("Notes", ""),
            new Passage.Words(""),
            new Passage.Points(List.of()),
            new Passage.Table("Actions", List.of("Action", "Who"), List.of()));
    assertEquals(List.of(), PdfChecker.findings(paper));
  }

  @Test
  void a_pack_with_pages_of_attached_files_does_not_say_that_it_conforms() throws IOException {
    ByteArrayOutputStream file = new ByteArrayOutputStream();
    try (PDDocument attachment = new PDDocument()) {
      attachment.addPage(new PDPage());
      attachment.addPage(new PDPage());
      attachment.save(file);
    }
    byte[] pack =
        pack(
            "joined",
            written("Police", ANSWER),
            attached("Calls.pdf", "application/pdf", file.toByteArray()));
    List<String> found = PdfChecker.findings(pack);
    assertEquals(1, found.size(), found::toString);
    assertTrue(found.get(0).startsWith("5: The PDF/UA version"), found::toString);
  }

  private static Part written(String title, Passage... passages) {
    return new Part(
        "Case MK-2026-0007", title, "Sent by Tom Ferris", new Body.Written(List.of(passages)), 0);
  }

  private static byte[] pack(String name, Part... parts) throws IOException {

    ByteArrayOutputStream out = new ByteArrayOutputStream();
    PRINTER.print(
        PrintedFile.booklet(MARKING, 0, List.of(parts)), Optional.empty(), out, done -> {});
    return save(name, out.toByteArray());
  }

  private static byte[] paper(String name, Passage... passages) throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    PRINTER.print(new GeneratedPaper("Minutes of the panel", MARKING, List.of(passages)), out);
    return save(name, out.toByteArray());
  }

  /** Saves the PDF in {@code target/printed} for visual inspection. */
  private static byte[] save(String name, byte[] pdf) throws IOException {
    Files.write(Files.createDirectories(Path.of("target/printed")).resolve(name + ".pdf"), pdf);
    return pdf;
  }
}
