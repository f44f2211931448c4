package org.candour.deploy.benchmark;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import javax.imageio.ImageIO;
import org.apache.pdfbox.Loader;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.pdmodel.PDPage;
import org.apache.pdfbox.pdmodel.PDPageContentStream;
import org.apache.pdfbox.pdmodel.common.PDRectangle;
import org.apache.pdfbox.pdmodel.font.PDType1Font;
import org.apache.pdfbox.pdmodel.font.Standard14Fonts.FontName;
import org.apache.poi.xwpf.usermodel.XWPFDocument;
import org.apache.poi.xwpf.usermodel.XWPFTable;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/**
 * Benchmarks the wait from button press to PDF for a pack of about 300 pages with a long
 * chronology, ten Word files, PDFs and scans. It is the first pack after startup, with a 512 MB
 * heap. Run by {@code deploy/measure packs}.
 */
@DisplayName("Benchmark of packs")
@EnabledIfSystemProperty(named = "candour.measure", matches = "true")
class PackBenchmark {
  private static final int ENTRIES = 200;
  private static final int FILES = 10;
  private static final int WORD_FILES = 10;
  private static final int PARAGRAPHS_OF_A_WORD_FILE = 90;
  private static final int PAGES_OF_A_FILE = 9;
  private static final int SCANS = 20;
  private static final int SCAN = 2_000_000;

  @Test
  void the_first_of_300_pages() throws Exception {
    measure("with LibreOffice", Map.of("CANDOUR_FILES_CONVERTER", "/usr/bin/soffice"));
  }

  @Test
  void the_same_without_a_converter() throws Exception {
    measure("without LibreOffice", Map.of("CANDOUR_FILES_CONVERTER", "none"));
  }

  private static void measure(String setUp, Map<String, String> environment) throws Exception {
    try (SmallHeapService running = SmallHeapService.start(environment)) {
      SimulatedAgencyUser agency = SimulatedAgencyUser.asked(running.door());
      answers(agency);
      PageClient manager = running.manager();
      attaches(manager, agency.aCase() + "/files");
      double before = running.peakMemory();
      double worked = running.processorTime();
      int logStart = Files.readString(running.gcLog()).length();
      double converting = running.childProcessorTime();
      long begin = System.nanoTime();
      String pack = manager.send(agency.answer().replaceFirst("/steps/.*", "/packs"), Map.of());
      String page = awaitPack(manager, pack);
      double seconds = (System.nanoTime() - begin) / 1e9;
      worked = running.processorTime() - worked;
      double maximum = running.peakMemory();
      byte[] file = manager.file(PageClient.link(page, "[^\"]+/pdf")).readAllBytes();
      Files.write(Path.of("target", "measured-pack.pdf"), file); // for visual inspection
      try (PDDocument pdf = Loader.loadPDF(file)) {
        assertThat(pdf.getNumberOfPages()).as("pages").isBetween(260, 350);
        System.out.printf(
            Locale.UK,
            "a first pack of %d pages and %d MB %s: %.1f s%n"
                + "  processor time: %.1f s in the service, %.1f s in the converter%n"
                + "  memory of the service: %.0f MB before, %.0f MB at most; %s%n",
            pdf.getNumberOfPages(),
            file.length >> 20,
            setUp,
            seconds,
            worked,
            running.childProcessorTime() - converting,
            before,
            maximum,
            LoadProbe.heap(Files.readString(running.gcLog()).substring(logStart)));
      }
    }
  }

  /** Polls until the pack is ready, as the page does. */
  static String awaitPack(PageClient manager, String pack)
      throws IOException, InterruptedException {
    String page = manager.page(pack);
    while (page.contains("<progress")) {
      Thread.sleep(500);
      page = manager.page(pack);
    }
    return page;
  }

  /** Submits an agency's return with its chronology. */
  static void answers(SimulatedAgencyUser agency) throws IOException, InterruptedException {
    agency.confirmImport(agency.upload("ours.csv", SimulatedAgencyUser.csv(ENTRIES)));
    Map<String, String> form =
        PageClient.hidden(agency.pages().page(agency.answer()), "value=\"send\"");
    form.put("do", "send");
    form.put("answer-what-is-known", "All that we know stands in the chronology.");
    agency.pages().send(agency.answer(), form);
    assertTrue(agency.pages().page(agency.answer()).contains("was sent by"));
  }

  static void attaches(PageClient manager, String files) throws IOException, InterruptedException {
    SampleUpload notes = SampleUpload.of(notes());
    for (int i = 0; i < FILES; i++) {
      manager.send(files, "files", "Notes " + i + ".pdf", notes, 303);
    }
    SampleUpload word = SampleUpload.of(wordReturn());
    for (int i = 0; i < WORD_FILES; i++) {
      manager.send(files, "files", "Return " + i + ".docx", word, 303);
    }
    SampleUpload scan = SampleUpload.of(scan());
    for (int i = 0; i < SCANS; i++) {
      manager.send(files, "files", "Scan " + i + ".jpg", scan, 303);
    }
  }

  /** Returns about ten pages of prose and a table. */
  private static byte[] wordReturn() throws IOException {
    try (XWPFDocument word = new XWPFDocument()) {
      for (int i = 0; i < PARAGRAPHS_OF_A_WORD_FILE; i++) {
        word.createParagraph()
            .createRun()
            .setText("The health visitor called at the home and spoke to both parents. ".repeat(6));
      }
      XWPFTable table = word.createTable(40, 3);
      table
          .getRows()
          .forEach(row -> row.getTableCells().forEach(cell -> cell.setText("Home visit")));
      ByteArrayOutputStream out = new ByteArrayOutputStream();
      word.write(out);
      return out.toByteArray();
    }
  }

  private static byte[] notes() throws IOException {
    try (PDDocument pdf = new PDDocument()) {
      for (int i = 0; i < PAGES_OF_A_FILE; i++) {
        PDPage page = new PDPage(PDRectangle.A4);
        pdf.addPage(page);
        try (PDPageContentStream ink = new PDPageContentStream(pdf, page)) {
          ink.beginText();
          ink.setFont(new PDType1Font(FontName.HELVETICA), 11);
          ink.newLineAtOffset(60, 780);
          for (int line = 0; line < 50; line++) {
            ink.showText("What the officer wrote down on that day, line " + line);
            ink.newLineAtOffset(0, -14);
          }
          ink.endText();
        }
      }
      ByteArrayOutputStream out = new ByteArrayOutputStream();
      pdf.save(out);
      return out.toByteArray();
    }
  }

  /** Returns an image with the file size of a scanned page. */
  private static byte[] scan() throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    ImageIO.write(new BufferedImage(1654, 2339, BufferedImage.TYPE_BYTE_GRAY), "jpeg", out);
    byte[] noise = new byte[SCAN]; // padding after the end of the image, which decoders ignore
    new Random(1).nextBytes(noise);
    out.write(noise);
    return out.toByteArray();
  }
}
