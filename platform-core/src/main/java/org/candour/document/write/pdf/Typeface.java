package org.candour.document.write.pdf;

import com.openhtmltopdf.outputdevice.helper.BaseRendererBuilder.FontStyle;
import com.openhtmltopdf.pdfboxout.PDFontSupplier;
import com.openhtmltopdf.pdfboxout.PdfRendererBuilder;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import org.apache.fontbox.ttf.TrueTypeFont;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.pdmodel.font.PDFont;
import org.apache.pdfbox.pdmodel.font.PDType0Font;

/**
 * The embedded fonts. Carlito has the widths of Calibri, which the Word files name. DejaVu Sans
 * supplies the letters that it lacks, and is embedded only in a document that needs one.
 */
final class Typeface {
  /** The font family name in the style sheet, which names the fallback after it. */
  static final String NAME = "Booklet";

  private static final String FALLBACK = "Fallback";
  private static final String CARLITO = "/fonts/Carlito/";
  private static final String DEJAVU = "/net/sf/jasperreports/fonts/dejavu/";
  private static final int NORMAL = 400;
  private static final int BOLD = 700;

  private final FontFile normal = new FontFile(CARLITO + "Carlito-Regular.ttf");
  private final FontFile bold = new FontFile(CARLITO + "Carlito-Bold.ttf");
  private final FontFile fallback = new FontFile(DEJAVU + "DejaVuSansCondensed.ttf");
  private final FontFile boldFallback = new FontFile(DEJAVU + "DejaVuSansCondensed-Bold.ttf");

  /** The fonts of one document. Its segments share them, so each is embedded once. */
  final class Fonts implements AutoCloseable {
    private final PDDocument owner = new PDDocument();

    /** Normal and bold, and then the same of the fallback once it is needed. */
    private final List<PDFont> loaded = new ArrayList<>();

    private final List<Runnable> releases = new ArrayList<>();

    private Fonts() {
      add(normal);
      add(bold);
    }

    private void add(FontFile file) {
      TrueTypeFont parsed = file.borrow();
      releases.add(() -> file.release(parsed));
      try {
        loaded.add(PDType0Font.load(owner, parsed, true));
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }

    PDFont normal() {
      return loaded.get(0);
    }

    /** Returns those that have been used so far. */
    List<PDFont> all() {
      return List.copyOf(loaded);
    }

    void useIn(PdfRendererBuilder builder, String html) {
      builder.useFont(new PDFontSupplier(loaded.get(0)), NAME, NORMAL, FontStyle.NORMAL, true);
      builder.useFont(new PDFontSupplier(loaded.get(1)), NAME, BOLD, FontStyle.NORMAL, true);
      if (html.codePoints().anyMatch(Typeface.this::needsFallback)) {
        if (loaded.size() == 2) {
          add(fallback);
          add(boldFallback);
        }
        builder.useFont(
            new PDFontSupplier(loaded.get(2)), FALLBACK, NORMAL, FontStyle.NORMAL, true);
        builder.useFont(new PDFontSupplier(loaded.get(3)), FALLBACK, BOLD, FontStyle.NORMAL, true);
      }
    }

    @Override
    public void close() throws IOException {
      owner.close();
      releases.forEach(Runnable::run);
      releases.clear();
    }
  }

  Fonts load() {
    return new Fonts();
  }

  private boolean needsFallback(int codePoint) {
    return codePoint > '~' && !(normal.has(codePoint) && bold.has(codePoint));
  }

  /**
   * Returns whether a character prints correctly in these fonts. They have some letters of scripts
   * that need shaping, which the PDF library cannot do.
   */
  boolean canRender(int codePoint) {
    if (codePoint < 0x250
        || Character.isWhitespace(codePoint)
        || BookletHtmlBuilder.isInvisible(codePoint)) {
      return true;
    }
    byte directionality = Character.getDirectionality(codePoint);
    return directionality != Character.DIRECTIONALITY_RIGHT_TO_LEFT
        && directionality != Character.DIRECTIONALITY_RIGHT_TO_LEFT_ARABIC
        && Character.UnicodeScript.of(codePoint) != Character.UnicodeScript.ARABIC
        && (!needsFallback(codePoint) || (fallback.has(codePoint) && boldFallback.has(codePoint)));
  }
}
