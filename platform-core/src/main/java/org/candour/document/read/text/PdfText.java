package org.candour.document.read.text;

import java.io.IOException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.function.Consumer;
import org.apache.pdfbox.pdmodel.font.PDFont;
import org.apache.pdfbox.text.PDFTextStripper;
import org.apache.pdfbox.util.Matrix;
import org.apache.pdfbox.util.Vector;
import org.candour.document.worker.UnreadableFileException;

/**
 * Reads the text that a PDF's pages show, including form answers and the recognised text of a scan.
 */
public final class PdfText extends PDFTextStripper {
  private final BitSet hidden;
  private int glyph;

  private PdfText(BitSet hidden, int page, boolean byPosition) {
    this.hidden = hidden;
    setStartPage(page + 1);
    setEndPage(page + 1);
    setSortByPosition(byPosition);
  }

  static void read(byte[] file, TextCollector text) throws IOException, UnreadableFileException {
    read(file, true, page -> PlainParagraphs.add(page, text));
  }

  /** Returns the visible text of each page. */
  public static List<String> ofPages(byte[] file) throws IOException, UnreadableFileException {
    List<String> pages = new ArrayList<>();
    read(file, true, pages::add);
    return pages;
  }

  /**
   * The same in the order of drawing, in which a word processor keeps each column and cell whole.
   */
  public static List<String> ofPagesAsDrawn(byte[] file)
      throws IOException, UnreadableFileException {
    List<String> pages = new ArrayList<>();
    read(file, false, pages::add);
    return List.copyOf(pages);
  }

  private static void read(byte[] file, boolean byPosition, Consumer<String> pages)
      throws IOException, UnreadableFileException {
    try (FlattenedPdf pdf = FlattenedPdf.open(file)) {
      for (int page = 0; page < pdf.pageCount(); page++) {
        BitSet hidden = pdf.flatten(page).unreadableGlyphs();
        pages.accept(new PdfText(hidden, page, byPosition).getText(pdf.document()));
      }
    }
  }

  @Override
  protected void showGlyph(Matrix position, PDFont font, int code, Vector displacement)
      throws IOException {
    if (!hidden.get(glyph++)) {
      super.showGlyph(position, font, code, displacement);
    }
  }
}
