package org.candour.domain.form;

/** Helpers for text that users type or paste from documents and spreadsheets. */
public final class TextInput {
  private TextInput() {}

  /** Strips leading and trailing whitespace, including non-breaking and zero-width spaces. */
  public static String strip(String text) {
    int from = 0;
    int to = text.length();
    while (from < to && isBlank(text.charAt(from))) {
      from++;
    }
    while (from < to && isBlank(text.charAt(to - 1))) {
      to--;
    }
    return text.substring(from, to);
  }

  private static boolean isBlank(char c) {
    return Character.isWhitespace(c)
        || Character.isSpaceChar(c)
        || c == '\u200B' // zero-width
        || c == '\u2060'
        || c == '\uFEFF';
  }

  /** Returns the length in characters, counting the CRLF that browsers send as one. */
  public static int length(String text) {
    int length = text.length();
    for (int at = text.indexOf("\r\n"); at >= 0; at = text.indexOf("\r\n", at + 2)) {
      length--;
    }
    return length;
  }
}
