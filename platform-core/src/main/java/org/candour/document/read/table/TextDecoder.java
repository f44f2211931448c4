package org.candour.document.read.table;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Decodes a text file whose encoding is not declared. */
final class TextDecoder {
  private record Legacy(String charset, String name) {}

  /** The encodings of Excel's CSV formats in the United Kingdom, most common first. */
  private static final List<Legacy> LEGACY =
      List.of(
          new Legacy("windows-1252", "Windows"),
          new Legacy("x-MacRoman", "Macintosh"),
          new Legacy("IBM850", "MS-DOS"));

  private static final int SAMPLE_LENGTH = 1 << 18;

  private TextDecoder() {}

  static String decode(byte[] bytes, TableCollector tables) {
    String text = unicode(bytes).orElseGet(() -> legacy(bytes, tables));
    int end = text.length();
    while (end > 0 && (text.charAt(end - 1) == 0 || text.charAt(end - 1) == 0x1a)) {
      end--; // old programs end a file with padding or Ctrl-Z
    }
    return text.substring(0, end).replaceFirst("^\ufeff+", "");
  }

  private static Optional<String> unicode(byte[] bytes) {
    if (bytes.length >= 4) {
      int start = ByteBuffer.wrap(bytes).getInt();
      if (start == 0xfffe0000 || start == 0xfeff) {
        return Optional.of(new String(bytes, Charset.forName("UTF-32")));
      }
      if (start >>> 16 == 0xfffe || (start & 0x00ff00ff) == 0) {
        return Optional.of(new String(bytes, StandardCharsets.UTF_16LE));
      }
      if (start >>> 16 == 0xfeff || (start & 0xff00ff00) == 0) {
        return Optional.of(new String(bytes, StandardCharsets.UTF_16BE));
      }
    }
    try {
      return Optional.of(
          StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)).toString());
    } catch (CharacterCodingException notUtf8) {
      return Optional.empty();
    }
  }

  private static String legacy(byte[] bytes, TableCollector tables) {
    int length = Math.min(bytes.length, SAMPLE_LENGTH);
    Legacy best =
        LEGACY.stream()
            .filter(legacy -> Charset.isSupported(legacy.charset()))
            .max(
                Comparator.comparingInt(
                    legacy ->
                        plausibility(
                            new String(bytes, 0, length, Charset.forName(legacy.charset())),
                            legacy.name().equals("Macintosh"))))
            .orElseThrow();
    tables.noteOnFile(
        "The file does not say which character set it uses, so it is read as "
            + best.name()
            + " text. If accents or apostrophes look wrong, save it as “CSV UTF-8”.");
    return new String(bytes, Charset.forName(best.charset()));
  }

  /** Scores how much the characters beyond ASCII look like English text and European names. */
  private static int plausibility(String text, boolean macintosh) {
    int score = macintosh && text.indexOf('\r') >= 0 && text.indexOf('\n') < 0 ? 1 : 0;
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      if (c < 128) {
        continue;
      }
      boolean afterLetter = i > 0 && Character.isLetter(text.charAt(i - 1));
      boolean beforeLetter = i + 1 < text.length() && Character.isLetter(text.charAt(i + 1));
      if ("àáâãäåæçèéêëíîïñóôöøùúüšž".indexOf(c) >= 0) {
        score += afterLetter || beforeLetter ? 2 : 0;
      } else if (c == '’') {
        score += afterLetter ? 3 : 0;
      } else if ("‘“£€".indexOf(c) >= 0) {
        score += afterLetter ? -2 : 2;
      } else if ("”–—…•°\u00a0".indexOf(c) >= 0) {
        score += afterLetter && beforeLetter ? 0 : 2;
      } else {
        score += Character.isUpperCase(c) && !afterLetter && beforeLetter ? 1 : -2;
      }
    }
    return score;
  }
}
