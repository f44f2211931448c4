package org.candour.deploy.simulation;

import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Makes words that appear nowhere else, so that a typed value can be found wherever it went. */
final class UniqueWords {
  private static final Pattern WORD = Pattern.compile("Zq[a-z]{4}x");

  /** An export's signatures and salts are random letters, which now and then spell a word. */
  private static final Pattern BASE64 = Pattern.compile("[A-Za-z0-9+/]{22,}");

  private int issued;

  String next() {
    StringBuilder word = new StringBuilder("Zq");
    for (int rest = issued++; word.length() < 6; rest /= 26) {
      word.append((char) ('a' + rest % 26));
    }
    return word.append('x').toString();
  }

  static SortedSet<String> in(String text) {
    return WORD.matcher(BASE64.matcher(text).replaceAll(" "))
        .results()
        .map(MatchResult::group)
        .collect(Collectors.toCollection(TreeSet::new));
  }
}
