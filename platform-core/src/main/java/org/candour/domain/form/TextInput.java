package org.candour.domain.form;

import java.text.Normalizer;
import java.util.Arrays;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Helpers for text that users type or paste from documents and spreadsheets. */
public final class TextInput {
  private static final Pattern LINE_BREAKS = Pattern.compile(" *\n[ \n]*");

  private TextInput() {}

  /**
   * Replaces the control characters that come with pasted text. The line breaks of word processors
   * become line feeds, and tabs and other controls become spaces, so that no words are joined.
   */
  public static String multiline(String text) {
    if (text.chars().allMatch(c -> c == '\n' || (c >= ' ' && c < 0x7F))) {
      return text;
    }
    StringBuilder result = new StringBuilder(text.length());
    text.replace("\r\n", "\n").chars().forEach(c -> result.append(replacement((char) c)));
    return Normalizer.normalize(result, Normalizer.Form.NFC);
  }

  /** Like {@link #multiline}, but tabs are kept, since they may separate a table's cells. */
  public static String tabulated(String text) {
    return Arrays.stream(text.split("\t", -1))
        .map(TextInput::multiline)
        .collect(Collectors.joining("\t"));
  }

  private static String replacement(char c) {
    return switch (c) {
      case '\n', '\r', 0x0B, '\f', 0x85, 0x2028, 0x2029 -> "\n";
      case 0x1E -> "-"; // Word's non-breaking hyphen
      case 0x1F, 0xAD, 0xFEFF -> ""; // optional hyphens and the byte order mark
      case 0x202A, 0x202B, 0x202C, 0x2066, 0x2067, 0x2068, 0x2069 ->
          ""; // invisible direction marks
      default -> Character.isISOControl(c) ? " " : String.valueOf(c);
    };
  }

  /** Like {@link #multiline}, but line breaks become spaces too. */
  public static String singleLine(String text) {
    return LINE_BREAKS.matcher(multiline(text)).replaceAll(" ");
  }

  /**
   * Normalises text for a field that may be a single line: it keeps its line breaks only if it has
   * a carriage return or line feed.
   */
  public static String normalise(String text) {
    return text.contains("\n") || text.contains("\r") ? multiline(text) : singleLine(text);
  }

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
