package org.candour.casework.request;

import java.text.Normalizer;
import java.util.Collection;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Normalises a case reference entered by a user. Accepts lower case, a leading "case", spaces or
 * any kind of hyphen between the parts, or just the year and number.
 *
 * @param beginnings the partnership's reference prefixes, as stored
 */
record TypedReference(Collection<String> beginnings) {
  private static final Pattern BETWEEN = Pattern.compile("[\\s\\p{Z}\\p{Pd}\\u2212/]+");
  private static final Pattern AROUND = Pattern.compile("^(-|CASE[-.:]+)+|[-.,;:]+$");
  private static final Pattern NUMBER = Pattern.compile("-?(\\d{4})-?(\\d{1,4})");

  private static final Pattern WHOLE = Pattern.compile(".+-\\d{4}-\\d{4,}");

  /**
   * Converts the input to the stored form. A partial reference becomes a prefix of the stored form.
   */
  String meant(String typed) {
    String plain = AROUND.matcher(joined(typed)).replaceAll("");
    for (String beginning : beginnings) {
      String joined = joined(beginning);
      if (plain.startsWith(joined)) {
        return beginning + numbered(plain.substring(joined.length()));
      }
    }
    if (NUMBER.matcher(plain).matches() && !beginnings.isEmpty()) {
      return beginnings.iterator().next() + numbered(plain);
    }
    // Input without letters or digits must match no case; an empty prefix would match them all.
    return plain.isEmpty() ? typed.strip() : plain;
  }

  /**
   * Returns whether the input is unambiguously a reference, that is, it ends in a year and a
   * number.
   */
  boolean isOne(String typed) {
    return WHOLE.matcher(meant(typed)).matches();
  }

  private static String joined(String text) {
    String plain = Normalizer.normalize(text, Normalizer.Form.NFKC);
    return BETWEEN.matcher(plain).replaceAll("-").toUpperCase(Locale.ROOT);
  }

  /** Pads the number to four digits: MK-2026-7 and MK20260007 both become MK-2026-0007. */
  private static String numbered(String rest) {
    Matcher number = NUMBER.matcher(rest);
    return number.matches()
        ? "-" + number.group(1) + "-" + "0".repeat(4 - number.group(2).length()) + number.group(2)
        : rest;
  }
}
