package org.candour.printing;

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
  private static final int TABLES = 12;

  private static final int TABLE = 16;
  private static final int GROUPS = 0x47535542; // GSUB

  private final byte[] normal = read("DejaVuSansCondensed.ttf");
  private final byte[] bold = read("DejaVuSansCondensed-Bold.ttf");
  private final CmapLookup letters = letters(normal);

  private static byte[] read(String name) {
    try (InputStream in = Typeface.class.getResourceAsStream(FOLDER + name)) {
      if (in == null) {
        throw new IllegalStateException("the typeface is not there: " + name);
      }
      return withoutGroups(in.readAllBytes());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * Disables the ligature (GSUB) table. The library consults it for every word, which makes
   * printing a pack take a quarter longer.
   */
  private static byte[] withoutGroups(byte[] font) {
    ByteBuffer its = ByteBuffer.wrap(font);
    for (int table = 0; table < its.getShort(4); table++) {
      int at = TABLES + table * TABLE;
      if (its.getInt(at) == GROUPS) {
        its.put(at, (byte) '-'); // an unknown tag is ignored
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
   * Returns whether every character renders correctly. Right-to-left scripts and characters without
   * a glyph do not.
   */
  boolean writes(String text) {
    return text.codePoints().allMatch(this::writes);
  }

  private boolean writes(int sign) {
    byte runs = Character.getDirectionality(sign);
    return Character.isWhitespace(sign)
        || Character.isISOControl(sign)
        || (runs != Character.DIRECTIONALITY_RIGHT_TO_LEFT
            && runs != Character.DIRECTIONALITY_RIGHT_TO_LEFT_ARABIC
            && letters.getGlyphId(sign) != 0);
  }
}
