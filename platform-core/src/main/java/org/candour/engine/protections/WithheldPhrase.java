package org.candour.engine.protections;

import java.util.List;

/**
 * Words that a protection withholds and refuses, or did until a person allowed them.
 *
 * @param text as it was typed where it is first repeated, or else normalised
 * @param appearances the entries that repeat it
 * @param since the entry from which it has been withheld in one of them; 0 if there is none
 * @param canAllow false for a house or postcode, and once it is allowed
 */
public record WithheldPhrase(
    String text, List<Long> appearances, long since, boolean canAllow, boolean allowed) {
  public WithheldPhrase {
    appearances = List.copyOf(appearances);
  }

  /** Whether some words are this phrase, whatever their case, spacing and punctuation. */
  public boolean matches(String words) {
    return RestrictedWords.normalise(text).equals(RestrictedWords.normalise(words));
  }
}
