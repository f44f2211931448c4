package org.candour.application.reviews.reports;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Matches recommendations by the likeness of their words. It is a guess, for words that have moved
 * to another box, and for a list that was saved without boxes, as the API saves one.
 */
final class CorrectedWords {
  private static final double LEAST_LIKENESS = 0.6;
  private static final int FRAGMENT = 3;

  /** Words that unrelated recommendations share. */
  private static final Set<String> COMMON =
      Set.of(
          "a", "all", "an", "and", "are", "be", "by", "ensure", "for", "in", "is", "its", "must",
          "of", "on", "should", "that", "the", "their", "to", "with");

  private record Pair(int earlier, int later, double likeness) {}

  private CorrectedWords() {}

  /**
   * Maps places in the later list to places in the earlier one. The most alike are paired first.
   */
  static Map<Integer, Integer> match(List<String> earlier, List<String> later) {
    List<Pair> pairs = new ArrayList<>();
    for (int from = 0; from < earlier.size(); from++) {
      for (int to = 0; to < later.size(); to++) {
        pairs.add(new Pair(from, to, likeness(earlier.get(from), later.get(to))));
      }
    }
    pairs.sort(Comparator.comparingDouble(Pair::likeness).reversed());
    Map<Integer, Integer> matched = new HashMap<>();
    for (Pair pair : pairs) {
      if (pair.likeness() >= LEAST_LIKENESS && !matched.containsValue(pair.earlier())) {
        matched.putIfAbsent(pair.later(), pair.earlier());
      }
    }
    return matched;
  }

  /**
   * Returns the place of the earlier words that a box's words come from. That is the box's own,
   * unless its words differ from those more than twice as much as from another box's.
   */
  static int sourceOf(String words, int box, List<String> earlier) {
    double own = likeness(earlier.get(box), words);
    return IntStream.range(0, earlier.size())
        .mapToObj(from -> new Pair(from, box, likeness(earlier.get(from), words)))
        .filter(pair -> pair.likeness() >= LEAST_LIKENESS && pair.likeness() > (1 + own) / 2)
        .max(Comparator.comparingDouble(Pair::likeness))
        .map(Pair::earlier)
        .orElse(box);
  }

  /** Returns the share of fragments that two texts have in common. The same text outranks any. */
  private static double likeness(String one, String other) {
    if (one.equals(other)) {
      return Double.MAX_VALUE;
    }
    Set<String> first = fragments(one);
    Set<String> second = fragments(other);
    long shared = first.stream().filter(second::contains).count();
    return shared == 0 ? 0 : 2.0 * shared / (first.size() + second.size());
  }

  /** A misspelt word keeps most of its runs of three letters. */
  private static Set<String> fragments(String text) {
    Set<String> fragments = new HashSet<>();
    for (String word : text.toLowerCase(Locale.ROOT).split("[^\\p{L}\\p{N}]+", -1)) {
      if (!COMMON.contains(word)) {
        String padded = " " + word + " ";
        for (int end = FRAGMENT; end <= padded.length(); end++) {
          fragments.add(padded.substring(end - FRAGMENT, end));
        }
      }
    }
    return fragments;
  }
}
