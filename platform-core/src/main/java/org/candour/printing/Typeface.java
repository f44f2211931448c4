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

/** DejaVu Sans: it has the letters of all languages of Europe, and of Vietnamese names. */
final class Typeface {
  /** What it is called in a sheet of styles. */
  static final String NAME = "Booklet";

  private static final String FOLDER = "/net/sf/jasperreports/fonts/dejavu/";
  private static final int NORMAL = 400;
  private static final int BOLD = 700;

  /** Where the list of a typeface's tables begins, and how long each line of it is. */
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
   * Without the table that says which letters are drawn as one, such as fi: the library looks it up
   * for each word so slowly that a pack takes a quarter longer.
   */
  private static byte[] withoutGroups(byte[] font) {
    ByteBuffer its = ByteBuffer.wrap(font);
    for (int table = 0; table < its.getShort(4); table++) {
      int at = TABLES + table * TABLE;
      if (its.getInt(at) == GROUPS) {
        its.put(at, (byte) '-'); // nobody knows one of this name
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
   * Whether each sign of a text comes out right. Scripts that run from right to left do not, nor do
   * those whose letters it has not.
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
