package org.candour.config.edit;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.config.tree.PolicyNode;

/** Measures how much two documents differ in content, ignoring order, comments and line breaks. */
public final class TextDistance {
  private final Map<String, Optional<PolicyNode>> read = new HashMap<>();

  private TextDistance() {}

  /**
   * Estimates which of several texts another was derived from, and returns the index of the
   * closest. A tie goes to the first, or to the last among exact matches.
   *
   * @param made for each candidate, the derived text assuming that candidate was its base
   */
  public static int nearest(List<String> texts, List<String> made) {
    TextDistance textDistance = new TextDistance();
    int nearest = 0;
    int least = Integer.MAX_VALUE;
    for (int i = 0; i < texts.size(); i++) {
      int distance = textDistance.distance(texts.get(i), made.get(i));
      if (distance < least || distance == 0) {
        least = distance;
        nearest = i;
      }
    }
    return nearest;
  }

  /** Counts the values found in only one of the texts, or the lines if either cannot be parsed. */
  private int distance(String text, String other) {
    if (text.equals(other)) {
      return 0;
    }
    Optional<PolicyNode> first = read(text);
    Optional<PolicyNode> second = read(other);
    Map<String, Integer> balance = new HashMap<>();
    if (first.isPresent() && second.isPresent()) {
      count(first.get(), 1, balance);
      count(second.get(), -1, balance);
    } else {
      text.lines().forEach(line -> balance.merge(line.strip(), 1, Integer::sum));
      other.lines().forEach(line -> balance.merge(line.strip(), -1, Integer::sum));
    }
    return balance.values().stream().mapToInt(Math::abs).sum();
  }

  /** Parses a text without its release metadata, which says nothing about where it came from. */
  private Optional<PolicyNode> read(String yaml) {
    return read.computeIfAbsent(
        yaml, text -> YamlLayout.valueOf(ReleaseMetadata.strip(text)).map(PolicyNode::of));
  }

  private static void count(PolicyNode document, int step, Map<String, Integer> all) {
    document
        .descendants()
        .filter(PolicyNode::isText)
        .forEach(text -> all.merge(text.path().withoutIndexes() + "=" + text, step, Integer::sum));
  }
}
