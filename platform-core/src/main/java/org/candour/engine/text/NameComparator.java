package org.candour.engine.text;

import java.text.Collator;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/** Orders names word by word as in a telephone directory, ignoring accents and case. */
public final class NameComparator implements Comparator<String> {
  /** The shared instance. */
  public static final NameComparator UK = new NameComparator();

  private static final Pattern WHITESPACE = Pattern.compile("\\s+");

  /** Compares base letters only. */
  private final Collator collator = Collator.getInstance(Locale.UK);

  private NameComparator() {
    collator.setStrength(Collator.PRIMARY);
  }

  @Override
  public int compare(String first, String other) {
    List<String> firstWords = WHITESPACE.splitAsStream(first.strip()).toList();
    List<String> otherWords = WHITESPACE.splitAsStream(other.strip()).toList();
    for (int i = 0; i < Math.min(firstWords.size(), otherWords.size()); i++) {
      int order = collator.compare(firstWords.get(i), otherWords.get(i));
      if (order != 0) {
        return order;
      }
    }
    return firstWords.size() == otherWords.size()
        ? first.compareTo(other)
        : Integer.compare(firstWords.size(), otherWords.size());
  }
}
