package org.candour.document.write.pdf;

import com.openhtmltopdf.outputdevice.helper.BaseRendererBuilder.FontStyle;
import com.openhtmltopdf.pdfboxout.PDFontSupplier;
import com.openhtmltopdf.pdfboxout.PdfRendererBuilder;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.List;
import org.apache.fontbox.ttf.CmapLookup;
import org.apache.fontbox.ttf.TTFParser;
import org.apache.fontbox.ttf.TrueTypeFont;
import org.apache.pdfbox.io.RandomAccessReadBuffer;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.pdmodel.font.PDFont;
import org.apache.pdfbox.pdmodel.font.PDType0Font;

/** The embedded font, DejaVu Sans, which covers all European languages and Vietnamese names. */
final class Typeface {
  /** The font family name in the style sheet. */
  static final String NAME = "Booklet";

  private static final String FOLDER = "/net/sf/jasperreports/fonts/dejavu/";
  private static final int NORMAL = 400;
  private static final int BOLD = 700;

  /** The offset of the TrueType table directory and the size of each record in it. */
  private static final int TABLE_DIRECTORY_OFFSET = 12;

  private static final int TABLE_RECORD_SIZE = 16;
  private static final int GSUB_TAG = 0x47535542; // GSUB

  private final byte[] normal = read("DejaVuSansCondensed.ttf");
  private final byte[] bold = read("DejaVuSansCondensed-Bold.ttf");
  private final CmapLookup letters = letters(normal);
  private final CmapLookup boldLetters = letters(bold);

  private static byte[] read(String name) {
    try (InputStream in = Typeface.class.getResourceAsStream(FOLDER + name)) {
      if (in == null) {
        throw new IllegalStateException("the typeface is not there: " + name);
      }
      return withoutLigatures(in.readAllBytes());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * Disables the ligature (GSUB) table. The library consults it for every word, which makes
   * printing a pack take a quarter longer.
   */
  private static byte[] withoutLigatures(byte[] font) {
    ByteBuffer buffer = ByteBuffer.wrap(font);
    for (int table = 0; table < buffer.getShort(4); table++) {
      int at = TABLE_DIRECTORY_OFFSET + table * TABLE_RECORD_SIZE;
      if (buffer.getInt(at) == GSUB_TAG) {
        buffer.put(at, (byte) '-'); // an unknown tag is ignored
      }
    }
    return font;
  }

  private static CmapLookup letters(byte[] font) {
    try (TrueTypeFont face = new TTFParser().parse(new RandomAccessReadBuffer(font))) {
      return face.getUnicodeCmapLookup();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** The fonts of one document. Its segments share them, so each is embedded once. */
  record Fonts(PDDocument owner, PDFont normal, PDFont bold) implements AutoCloseable {
    List<PDFont> all() {
      return List.of(normal, bold);
    }

    void useIn(PdfRendererBuilder builder) {
      builder.useFont(new PDFontSupplier(normal), NAME, NORMAL, FontStyle.NORMAL, true);
      builder.useFont(new PDFontSupplier(bold), NAME, BOLD, FontStyle.NORMAL, true);
    }

    @Override
    public void close() throws IOException {
      owner.close();
    }
  }

  Fonts load() throws IOException {
    PDDocument owner = new PDDocument();
    return new Fonts(
        owner,
        PDType0Font.load(owner, new ByteArrayInputStream(normal)),
        PDType0Font.load(owner, new ByteArrayInputStream(bold)));
  }

  /**
   * Returns whether a character prints correctly in this font. It has some letters of scripts that
   * need shaping, which the PDF library cannot do.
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
        && letters.getGlyphId(codePoint) != 0
        && boldLetters.getGlyphId(codePoint) != 0;
  }
}
