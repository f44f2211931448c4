package org.candour.rule;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Suggests the known word that the user most likely meant. Only letters and digits are compared,
 * ignoring case.
 */
public final class Nearest {
  /** Longer texts are not compared, because it would take too long. */
  private static final int LONGEST = 60;

  private static final Pattern OTHER_SIGNS = Pattern.compile("[^a-z0-9]");

  private Nearest() {}

  private record Word(String word, int faults, int length) {
    /**
     * Allows two edits, or a third of a long word. A very short word allows one, since two would
     * make another word.
     */
    boolean near() {
      return faults <= Math.min(length / 2, Math.max(2, length / 3));
    }
  }

  /** Returns the closest known word, if it is close enough. */
  public static Optional<String> to(String said, Collection<String> known) {
    return compared(said, known).stream().findFirst().filter(Word::near).map(Word::word);
  }

  /** Returns “Did you mean ...?” if a known word is close enough. */
  public static Optional<String> question(String said, Collection<String> known) {
    return to(said, known).map(word -> "Did you mean “" + word + "”?");
  }

  /** Returns the known words, closest first. */
  public static List<String> first(String said, Collection<String> known) {
    return compared(said, known).stream().map(Word::word).toList();
  }

  private static List<Word> compared(String said, Collection<String> known) {
    String meant = plain(said);
    return known.stream()
        .map(word -> compared(meant, word, plain(word)))
        .sorted(Comparator.comparingInt(Word::faults).thenComparing(Word::word))
        .toList();
  }

  private static Word compared(String meant, String word, String plain) {
    boolean tooLong = Math.max(meant.length(), plain.length()) > LONGEST;
    return new Word(word, tooLong ? Integer.MAX_VALUE : faults(meant, plain), plain.length());
  }

  private static String plain(String word) {
    return OTHER_SIGNS.matcher(word.toLowerCase(Locale.ROOT)).replaceAll("");
  }

  /**
   * Returns the edit distance, counting insertions, deletions, substitutions and adjacent
   * transpositions.
   */
  private static int faults(String a, String b) {
    int[][] faults = new int[a.length() + 1][b.length() + 1];
    for (int i = 0; i <= a.length(); i++) {
      for (int j = 0; j <= b.length(); j++) {
        faults[i][j] = i == 0 || j == 0 ? i + j : fewest(faults, a, i, b, j);
      }
    }
    return faults[a.length()][b.length()];
  }

  private static int fewest(int[][] faults, String a, int i, String b, int j) {
    int same = a.charAt(i - 1) == b.charAt(j - 1) ? 0 : 1;
    int one = Math.min(faults[i - 1][j], faults[i][j - 1]) + 1;
    int fewest = Math.min(faults[i - 1][j - 1] + same, one);
    boolean swapped =
        i > 1 && j > 1 && a.charAt(i - 1) == b.charAt(j - 2) && a.charAt(i - 2) == b.charAt(j - 1);
    return swapped ? Math.min(fewest, faults[i - 2][j - 2] + 1) : fewest;
  }
}
