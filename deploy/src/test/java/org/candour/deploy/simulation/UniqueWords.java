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
  private static final int SHORTEST_BASE64 = 22;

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
        .filter(word -> !isInBase64(text, word))
        .map(MatchResult::group)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  private static boolean isInBase64(String text, MatchResult word) {
    int start = word.start();
    int end = word.end();
    while (start > 0 && isBase64(text.charAt(start - 1))) {
      start--;
    }
    while (end < text.length() && isBase64(text.charAt(end))) {
      end++;
    }
    return end - start >= SHORTEST_BASE64;
  }

  private static boolean isBase64(char c) {
    return (c < 128 && Character.isLetterOrDigit(c)) || c == '+' || c == '/';
  }
}
