package org.candour.deploy.simulation;

import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Makes words that appear nowhere else, so that a typed value can be found wherever it went. */
final class UniqueWords {
  private static final Pattern WORD = Pattern.compile("Zq[a-z]{4}x");

  private int issued;

  String next() {
    StringBuilder word = new StringBuilder("Zq");
    for (int rest = issued++; word.length() < 6; rest /= 26) {
      word.append((char) ('a' + rest % 26));
    }
    return word.append('x').toString();
  }

  static SortedSet<String> in(String text) {
    return WORD.matcher(text)
        .results()
        .map(MatchResult::group)
        .collect(Collectors.toCollection(TreeSet::new));
  }
}
