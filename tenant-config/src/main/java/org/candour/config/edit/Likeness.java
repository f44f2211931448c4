package org.candour.config.edit;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Measures how much two documents differ in content, ignoring order, comments and line breaks. */
public final class Likeness {
  private final Map<String, Optional<Object>> read = new HashMap<>();

  private Likeness() {}

  /**
   * Estimates which of several texts another was derived from, and returns the index of the
   * closest. A tie goes to the first, or to the last among exact matches.
   *
   * @param made for each candidate, the derived text assuming that candidate was its base
   */
  public static int nearest(List<String> texts, List<String> made) {
    Likeness likeness = new Likeness();
    int nearest = 0;
    int least = Integer.MAX_VALUE;
    for (int i = 0; i < texts.size(); i++) {
      int apart = likeness.apart(texts.get(i), made.get(i));
      if (apart < least || apart == 0) {
        least = apart;
        nearest = i;
      }
    }
    return nearest;
  }

  /** Counts the values found in only one of the texts, or the lines if either cannot be parsed. */
  private int apart(String one, String other) {
    if (one.equals(other)) {
      return 0;
    }
    Optional<Object> first = read(one);
    Optional<Object> second = read(other);
    Map<String, Integer> more = new HashMap<>();
    if (first.isPresent() && second.isPresent()) {
      count("", first.get(), 1, more);
      count("", second.get(), -1, more);
    } else {
      one.lines().forEach(line -> more.merge(line.strip(), 1, Integer::sum));
      other.lines().forEach(line -> more.merge(line.strip(), -1, Integer::sum));
    }
    return more.values().stream().mapToInt(Math::abs).sum();
  }

  /** Parses a text without its release metadata, which says nothing about where it came from. */
  private Optional<Object> read(String yaml) {
    return read.computeIfAbsent(yaml, text -> Layout.valueOf(Release.without(text)));
  }

  private static void count(String path, Object value, int step, Map<String, Integer> all) {
    if (value instanceof Map<?, ?> keys) {
      keys.forEach((key, one) -> count(path + "." + key, one, step, all));
    } else if (value instanceof List<?> items) {
      items.forEach(one -> count(path, one, step, all));
    } else {
      all.merge(path + "=" + value, step, Integer::sum);
    }
  }
}
