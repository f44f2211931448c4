package org.candour.application.common.request;

import java.text.Normalizer;
import java.util.Collection;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Normalises a case reference entered by a user. Accepts lower case, a leading "case", spaces or
 * any kind of hyphen between the parts, or just the year and number.
 *
 * @param prefixes the partnership's reference prefixes, as stored
 */
record CaseReferenceNormaliser(Collection<String> prefixes) {
  private static final Pattern SEPARATORS = Pattern.compile("[\\s\\p{Z}\\p{Pd}\\u2212/]+");
  private static final Pattern SURROUNDING_TEXT = Pattern.compile("^(-|CASE[-.:]+)+|[-.,;:]+$");
  private static final Pattern NUMBER = Pattern.compile("-?(\\d{4})-?(\\d{1,4})");

  private static final Pattern FULL_REFERENCE = Pattern.compile(".+-\\d{4}-\\d{4,}");

  /**
   * Converts the input to the stored form. A partial reference becomes a prefix of the stored form.
   */
  String normalise(String typed) {
    String plain = SURROUNDING_TEXT.matcher(hyphenate(typed)).replaceAll("");
    for (String prefix : prefixes) {
      String joined = hyphenate(prefix);
      if (plain.startsWith(joined)) {
        return prefix + padNumber(plain.substring(joined.length()));
      }
    }
    if (NUMBER.matcher(plain).matches() && !prefixes.isEmpty()) {
      return prefixes.iterator().next() + padNumber(plain);
    }
    // Input without letters or digits must match no case; an empty prefix would match them all.
    return plain.isEmpty() ? typed.strip() : plain;
  }

  /**
   * Returns whether the input is unambiguously a reference, that is, it ends in a year and a
   * number.
   */
  boolean isReference(String typed) {
    return FULL_REFERENCE.matcher(normalise(typed)).matches();
  }

  private static String hyphenate(String text) {
    String plain = Normalizer.normalize(text, Normalizer.Form.NFKC);
    return SEPARATORS.matcher(plain).replaceAll("-").toUpperCase(Locale.ROOT);
  }

  /** Pads the number to four digits: MK-2026-7 and MK20260007 both become MK-2026-0007. */
  private static String padNumber(String rest) {
    Matcher number = NUMBER.matcher(rest);
    return number.matches()
        ? "-" + number.group(1) + "-" + "0".repeat(4 - number.group(2).length()) + number.group(2)
        : rest;
  }
}
