package org.candour.domain.rule;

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
public final class SpellingSuggester {
  /** Longer texts are not compared, because it would take too long. */
  private static final int MAX_LENGTH = 60;

  private static final Pattern NON_ALPHANUMERIC = Pattern.compile("[^a-z0-9]");

  private SpellingSuggester() {}

  private record Word(String word, int distance, int length) {
    /**
     * Allows two edits, or a third of a long word. A very short word allows one, since two would
     * make another word.
     */
    boolean near() {
      return distance <= Math.min(length / 2, Math.max(2, length / 3));
    }
  }

  /** Returns the closest known word, if it is close enough. */
  public static Optional<String> closest(String input, Collection<String> known) {
    return compared(input, known).stream().findFirst().filter(Word::near).map(Word::word);
  }

  /** Returns “Did you mean ...?” if a known word is close enough. */
  public static Optional<String> didYouMean(String input, Collection<String> known) {
    return closest(input, known).map(word -> "Did you mean “" + word + "”?");
  }

  /** Returns the known words, closest first. */
  public static List<String> rankByDistance(String input, Collection<String> known) {
    return compared(input, known).stream().map(Word::word).toList();
  }

  private static List<Word> compared(String input, Collection<String> known) {
    String typed = normalise(input);
    return known.stream()
        .map(word -> compared(typed, word, normalise(word)))
        .sorted(Comparator.comparingInt(Word::distance).thenComparing(Word::word))
        .toList();
  }

  private static Word compared(String typed, String word, String plain) {
    boolean tooLong = Math.max(typed.length(), plain.length()) > MAX_LENGTH;
    return new Word(word, tooLong ? Integer.MAX_VALUE : editDistance(typed, plain), plain.length());
  }

  private static String normalise(String word) {
    return NON_ALPHANUMERIC.matcher(word.toLowerCase(Locale.ROOT)).replaceAll("");
  }

  /**
   * Returns the edit distance, counting insertions, deletions, substitutions and adjacent
   * transpositions.
   */
  private static int editDistance(String a, String b) {
    int[][] distances = new int[a.length() + 1][b.length() + 1];
    for (int i = 0; i <= a.length(); i++) {
      for (int j = 0; j <= b.length(); j++) {
        distances[i][j] = i == 0 || j == 0 ? i + j : minimumEdits(distances, a, i, b, j);
      }
    }
    return distances[a.length()][b.length()];
  }

  private static int minimumEdits(int[][] distances, String a, int i, String b, int j) {
    int substitution = a.charAt(i - 1) == b.charAt(j - 1) ? 0 : 1;
    int insertOrDelete = Math.min(distances[i - 1][j], distances[i][j - 1]) + 1;
    int fewest = Math.min(distances[i - 1][j - 1] + substitution, insertOrDelete);
    boolean swapped =
        i > 1 && j > 1 && a.charAt(i - 1) == b.charAt(j - 2) && a.charAt(i - 2) == b.charAt(j - 1);
    return swapped ? Math.min(fewest, distances[i - 2][j - 2] + 1) : fewest;
  }
}
