package org.candour.deploy.benchmark;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Map;
import java.util.Random;
import javax.imageio.ImageIO;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.pdmodel.PDPage;
import org.apache.pdfbox.pdmodel.PDPageContentStream;
import org.apache.pdfbox.pdmodel.common.PDRectangle;
import org.apache.pdfbox.pdmodel.font.PDType1Font;
import org.apache.pdfbox.pdmodel.font.Standard14Fonts.FontName;
import org.apache.poi.xwpf.usermodel.XWPFDocument;
import org.apache.poi.xwpf.usermodel.XWPFTable;

/** The papers of a pack of about 300 pages: a long chronology, Word files, PDFs and scans. */
final class PackPapers {
  private static final int ENTRIES = 200;
  private static final int FILES = 10;
  private static final int WORD_FILES = 10;
  private static final int PARAGRAPHS_OF_A_WORD_FILE = 90;
  private static final int PAGES_OF_A_FILE = 13;
  private static final int SCANS = 20;
  private static final int SCAN = 2_000_000;

  private PackPapers() {}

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
