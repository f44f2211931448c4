package org.candour.document.read.office;

import java.util.Arrays;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Decodes the escapes and codes that Excel stores within text. */
public final class ExcelText {
  private static final Pattern ESCAPE = Pattern.compile("_x(\\p{XDigit}{4})_");

  /** Formatting, which may change within a word, or else a section, a field or an ampersand. */
  private static final Pattern HEADER_CODE =
      Pattern.compile("&(?:(\"[^\"]*\"|K[\\p{XDigit}+-]{6}|\\d{1,3}|[BIUESXYOH])|[LCRPNDTAFZG&])");

  private ExcelText() {}

  /** Replaces escapes such as _x000D_. */
  public static String unescape(String stored) {
    return stored.contains("_x")
        ? ESCAPE
            .matcher(stored)
            .replaceAll(
                escape ->
                    Matcher.quoteReplacement(
                        Character.toString(Integer.parseInt(escape.group(1), 16))))
        : stored;
  }

  /** Returns the words of a page header or footer. */
  public static String header(String stored) {
    return HEADER_CODE
        .matcher(unescape(stored))
        .replaceAll(
            code -> {
              if (code.group(1) != null) {
                return "";
              }
              return code.group().equals("&&") ? "&" : "\n";
            });
  }

  /** Returns whether a header or footer has words, apart from a section that numbers the page. */
  public static boolean headerHasWords(String stored) {
    return Arrays.stream(stored.split("&[LCR]"))
        .anyMatch(
            section ->
                !section.contains("&P")
                    && header(section).chars().anyMatch(Character::isLetterOrDigit));
  }
}
