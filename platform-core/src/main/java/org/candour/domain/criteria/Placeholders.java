package org.candour.domain.criteria;

import java.util.Set;

/** The words that are entered in place of a name, or beside one, as in "Not known". */
public final class Placeholders {
  private static final Set<String> WORDS =
      Set.of(
          ("not known unknown unborn unnamed none baby child adult infant mother father mum dad"
                  + " partner aka nee also as formerly previously name")
              .split(" "));

  private Placeholders() {}

  /**
   * Whether a word in a name identifies nobody.
   *
   * @param normalisedWord one of {@link SearchNormaliser#terms}
   */
  public static boolean isPlaceholder(String normalisedWord) {
    return WORDS.contains(normalisedWord);
  }
}
