package org.candour.persistence.jpa;

import java.util.stream.Stream;

/**
 * Checks user input before it is compared with an id, reference or slug.
 *
 * <p>Those columns are ASCII and compared byte by byte. The database rejects comparisons with
 * non-ASCII text and ignores trailing spaces, so such input is treated as matching nothing.
 */
public final class AsciiKeys {
  private AsciiKeys() {}

  /** Returns whether each text could be a stored id, reference or slug. */
  public static boolean allValid(String... texts) {
    return Stream.of(texts).allMatch(t -> !t.endsWith(" ") && isPrintable(t));
  }

  /** Returns whether the text could be a prefix of one. */
  public static boolean isPrintable(String text) {
    return text.chars().allMatch(c -> c >= ' ' && c <= '~');
  }
}
