package org.candour.domain.form;

import java.util.Locale;
import java.util.Set;

/** Detects a bare yes or no given as the answer to an open question. */
public final class OpenQuestion {
  private static final Set<String> BARE = Set.of("yes", "no", "y", "n", "yep", "nope", "yes no");

  private OpenQuestion() {}

  public static boolean isBareYesOrNo(String text) {
    String wording = text.toLowerCase(Locale.UK).replaceAll("[^a-z]+", " ").strip();
    return BARE.contains(wording);
  }
}
