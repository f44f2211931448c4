package org.candour.document;

/**
 * The control characters that arrive in pasted text and in files. Word uses U+000B for a manual
 * line break, U+000C for a page break and U+0007 for the end of a cell. XML allows none of them,
 * and dropping one would join two words.
 */
public final class ControlCharacters {
  private static final char WORD_NON_BREAKING_HYPHEN = 0x1e;
  private static final char WORD_OPTIONAL_HYPHEN = 0x1f;

  private ControlCharacters() {}

  /**
   * Replaces every kind of line break with a line feed, and any other control character except a
   * tab with a space, unless a space or line break is next to it. Word's non-breaking hyphen
   * becomes a hyphen.
   */
  public static String toWhitespace(String text) {
    if (text.chars().noneMatch(ControlCharacters::isReplaced)) {
      return text;
    }
    String lines = text.replace("\r\n", "\n");
    StringBuilder out = new StringBuilder(lines.length());
    for (int i = 0; i < lines.length(); i++) {
      char c = lines.charAt(i);
      if (!isReplaced(c)) {
        out.append(c);
      } else if (isLineBreak(c)) {
        out.append('\n');
      } else if (c == WORD_NON_BREAKING_HYPHEN) {
        out.append('-');
      } else if ((out.isEmpty() || !Character.isWhitespace(out.charAt(out.length() - 1)))
          && !(i + 1 < lines.length() && isSpaceOrLineBreak(lines.charAt(i + 1)))) {
        out.append(' ');
      }
    }
    return out.toString();
  }

  /** Removes the marks that tell Word where it may hyphenate, which are inside words. */
  public static String withoutOptionalHyphens(String wordText) {
    return wordText.replace(String.valueOf(WORD_OPTIONAL_HYPHEN), "");
  }

  private static boolean isReplaced(int c) {
    return c != '\n' && c != '\t' && (Character.isISOControl(c) || isLineBreak(c));
  }

  private static boolean isSpaceOrLineBreak(int c) {
    return c == ' ' || isLineBreak(c);
  }

  private static boolean isLineBreak(int c) {
    return (c >= '\n' && c <= '\r') || c == 0x85 || c == 0x2028 || c == 0x2029;
  }
}
