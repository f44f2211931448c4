package org.candour.document.read.visible;

import java.util.List;
import java.util.regex.Pattern;

/**
 * One formatted word in a generated file. A plain label on the line above marks its place.
 *
 * @param wholeLine whether the formatting adds or changes characters, so that the line is compared
 *     instead of the word
 */
record Sample(int number, String formatting, boolean wholeLine) {

  static final Pattern LABEL = Pattern.compile("No(\\d+):");

  static final Pattern WORD = Pattern.compile("m7(\\d{4})");

  /** Stands before the word, and shows where the baseline is. */
  static final String LEAD = "x";

  /** Each stands alone in a cell, and names its column. */
  static final List<String> COLUMNS = List.of("A", "B", "C");

  String label() {
    return "No" + number + ":";
  }

  /** Digits survive capitals and the Symbol font, and change their meaning when raised. */
  String digits() {
    return String.valueOf(70_000 + number);
  }

  /** The Symbol font draws its letter as µ. */
  String word() {
    return "m" + digits();
  }
}
