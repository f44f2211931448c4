package org.candour.document.pdf;

import java.util.regex.Pattern;

/**
 * The line breaks that arrive in pasted text. Word uses U+000B for a manual line break and U+000C
 * for a page break. XML allows neither, and dropping them would join two words.
 */
public final class LineBreaks {
  private static final Pattern ANY = Pattern.compile("\\R");

  private LineBreaks() {}

  /** Replaces every kind of line break with a line feed. */
  public static String normalize(String text) {
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      if ((c > '\n' && c <= '\r') || c == 0x85 || c == 0x2028 || c == 0x2029) {
        return ANY.matcher(text).replaceAll("\n");
      }
    }
    return text;
  }
}
