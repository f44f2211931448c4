package org.candour.document.read.text;

import java.util.Locale;

/** Writes the number of a list item. */
final class ListNumbers {
  private static final int MAX_LETTERED = 3_999;

  private ListNumbers() {}

  /** Returns the number in a format that has Word's name, such as "lowerRoman". */
  static String format(int number, String format) {
    if (number < 1 || number > MAX_LETTERED) {
      return Integer.toString(number);
    }
    String text =
        switch (format) {
          case "lowerLetter", "upperLetter" ->
              Character.toString('a' + (number - 1) % 26).repeat((number - 1) / 26 + 1);
          case "lowerRoman", "upperRoman" ->
              org.apache.poi.hwpf.converter.NumberFormatter.getNumber(number, 2);
          case "decimalZero" -> String.format(Locale.ROOT, "%02d", number);
          default -> Integer.toString(number);
        };
    return format.startsWith("upper") ? text.toUpperCase(Locale.ROOT) : text;
  }
}
