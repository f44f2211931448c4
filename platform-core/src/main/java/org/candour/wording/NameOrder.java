package org.candour.wording;

import java.text.Collator;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/** Orders names word by word as in a telephone directory, ignoring accents and case. */
public final class NameOrder implements Comparator<String> {
  /** The shared instance. */
  public static final NameOrder UK = new NameOrder();

  private static final Pattern BLANKS = Pattern.compile("\\s+");

  /** Compares base letters only. */
  private final Collator letters = Collator.getInstance(Locale.UK);

  private NameOrder() {
    letters.setStrength(Collator.PRIMARY);
  }

  @Override
  public int compare(String one, String other) {
    List<String> ones = BLANKS.splitAsStream(one.strip()).toList();
    List<String> others = BLANKS.splitAsStream(other.strip()).toList();
    for (int i = 0; i < Math.min(ones.size(), others.size()); i++) {
      int order = letters.compare(ones.get(i), others.get(i));
      if (order != 0) {
        return order;
      }
    }
    return ones.size() == others.size()
        ? one.compareTo(other)
        : Integer.compare(ones.size(), others.size());
  }
}
