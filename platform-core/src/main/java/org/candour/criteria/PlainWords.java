package org.candour.criteria;

import java.text.Normalizer;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Normalises and matches text for search, ignoring accents, case and punctuation, so that "obrien"
 * finds O’Brien.
 */
public final class PlainWords {
  // Letters that Unicode normalisation does not decompose into a base letter and a diacritic.
  private static final Map<String, String> WHOLE =
      Map.of(
          "ł", "l", "ø", "o", "ß", "ss", "æ", "ae", "œ", "oe", "đ", "d", "ð", "d", "þ", "th", "ı",
          "i");

  /** The minimum word length for fuzzy matching. */
  private static final int LONG = 4;

  private PlainWords() {}

  /** Normalises a text to words separated by single spaces. */
  public static String of(String text) {
    String apart =
        Normalizer.normalize(text, Normalizer.Form.NFKD)
            .toLowerCase(Locale.ROOT)
            .replaceAll("\\p{M}+", "");
    String letters =
        apart.chars().allMatch(c -> c < 128)
            ? apart
            : apart
                .codePoints()
                .mapToObj(Character::toString)
                .map(c -> WHOLE.getOrDefault(c, c))
                .collect(Collectors.joining());
    return letters.replaceAll("['’‘ʼ`´.]+", "").replaceAll("[^\\p{L}\\p{N}]+", " ").strip();
  }

  /** Returns whether each search term is a prefix of a word in the text, in any order. */
  public static boolean has(String text, List<String> wanted) {
    String plain = " " + of(text);
    return wanted.stream().allMatch(word -> plain.contains(" " + word));
  }

  /**
   * Returns whether the terms occur consecutively in the text, ignoring word breaks: "o brien"
   * matches O’Brien, and "smithjones" matches Smith-Jones.
   */
  public static boolean runs(String text, List<String> wanted) {
    List<String> words = wanted(text);
    String run = String.join("", wanted);
    return IntStream.range(0, words.size())
        .mapToObj(from -> String.join("", words.subList(from, words.size())))
        .anyMatch(rest -> rest.startsWith(run));
  }

  /** Returns whether each search term matches a word in the text to within one edit. */
  public static boolean isLike(String text, List<String> wanted) {
    List<String> words = wanted(text);
    return wanted.stream().allMatch(one -> words.stream().anyMatch(word -> isLike(word, one)));
  }

  /**
   * Allows one substitution, insertion, deletion or transposition. Short words must match exactly.
   */
  private static boolean isLike(String one, String other) {
    if (one.length() > other.length()) {
      return isLike(other, one);
    }
    if (one.equals(other) || other.length() < LONG || other.length() - one.length() > 1) {
      return one.equals(other);
    }
    int at = 0;
    while (at < one.length() && one.charAt(at) == other.charAt(at)) {
      at++;
    }
    if (one.length() < other.length()) {
      return one.substring(at).equals(other.substring(at + 1));
    }
    return one.substring(at + 1).equals(other.substring(at + 1))
        || (at + 1 < one.length()
            && one.charAt(at) == other.charAt(at + 1)
            && one.charAt(at + 1) == other.charAt(at)
            && one.substring(at + 2).equals(other.substring(at + 2)));
  }

  /** Splits a query into normalised search terms. */
  public static List<String> wanted(String typed) {
    return Arrays.stream(of(typed).split(" ")).filter(word -> !word.isEmpty()).toList();
  }
}
