package org.candour.document.write.pdf;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.fontbox.ttf.CmapLookup;
import org.apache.fontbox.ttf.TTFParser;
import org.apache.fontbox.ttf.TrueTypeFont;
import org.apache.pdfbox.io.RandomAccessReadBuffer;

/**
 * A TrueType font, parsed once. A parsed font is not safe for two threads, so a document borrows
 * it, and one that is printed at the same time parses its own.
 */
final class FontFile {
  /** The offset of the TrueType table directory and the size of each record in it. */
  private static final int TABLE_DIRECTORY_OFFSET = 12;

  private static final int TABLE_RECORD_SIZE = 16;
  private static final int GSUB_TAG = 0x47535542; // GSUB

  private final byte[] bytes;
  private final CmapLookup letters;
  private final AtomicReference<TrueTypeFont> idle = new AtomicReference<>();

  FontFile(String path) {
    try (InputStream in = FontFile.class.getResourceAsStream(path)) {
      if (in == null) {
        throw new IllegalStateException("the typeface is not there: " + path);
      }
      bytes = withoutLigatures(in.readAllBytes());
      TrueTypeFont parsed = parse(bytes);
      letters = parsed.getUnicodeCmapLookup();
      idle.set(parsed);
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

  private static TrueTypeFont parse(byte[] font) {
    try {
      return new TTFParser().parse(new RandomAccessReadBuffer(font));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  boolean has(int codePoint) {
    return letters.getGlyphId(codePoint) != 0;
  }

  TrueTypeFont borrow() {
    TrueTypeFont parsed = idle.getAndSet(null);
    return parsed == null ? parse(bytes) : parsed;
  }

  void release(TrueTypeFont parsed) {
    idle.set(parsed);
  }
}
