package org.candour.document.read.text;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;

/** Reads plain text in UTF-8, UTF-16 or Windows-1252. */
public final class PlainText {
  private static final int MAX_PARAGRAPH_LINES = 40;

  private PlainText() {}

  static void read(byte[] file, TextCollector text) {
    paragraphs(decode(file).replace("\ufeff", ""), text);
  }

  /** Adds text in which a blank line ends a paragraph. */
  static void paragraphs(String all, TextCollector text) {
    int[] lines = {0};
    all.lines()
        .forEach(
            line -> {
              text.append(line + "\n");
              if (line.isBlank() || ++lines[0] == MAX_PARAGRAPH_LINES) {
                text.endParagraph(false);
                lines[0] = 0;
              }
            });
    text.endParagraph(false);
  }

  public static String decode(byte[] file) {
    if (file.length > 1 && (file[0] & 0xff) + (file[1] & 0xff) == 0xff + 0xfe) {
      return new String(file, StandardCharsets.UTF_16);
    }
    try {
      return StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(file)).toString();
    } catch (CharacterCodingException e) {
      return new String(file, Charset.forName("windows-1252"));
    }
  }
}
