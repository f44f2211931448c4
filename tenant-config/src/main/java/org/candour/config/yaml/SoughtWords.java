package org.candour.config.yaml;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Words to look for anywhere in a document, as keys or values.
 *
 * @param children the words that count only directly within a key, by that key
 */
record SoughtWords(Set<String> words, Map<String, List<String>> children) {
  static SoughtWords of(List<String> words) {
    Map<String, List<String>> children = new HashMap<>();
    for (String word : words) {
      int dot = word.indexOf('.');
      if (dot >= 0) {
        children
            .computeIfAbsent(word.substring(0, dot), parent -> new ArrayList<>())
            .add(word.substring(dot + 1));
      }
    }
    return new SoughtWords(Set.copyOf(words), children);
  }

  /** Returns those that occur, as they were given. */
  Set<String> foundIn(YamlNode node) {
    Set<String> found = new HashSet<>();
    collect(node, found);
    return found;
  }

  private void collect(YamlNode node, Set<String> found) {
    if (node instanceof YamlNode.Keys mapping) {
      mapping.entries().forEach((key, entry) -> collect(key, entry.value(), found));
    } else if (node instanceof YamlNode.Items list) {
      list.items().forEach(item -> collect(item, found));
    } else if (node instanceof YamlNode.Text text && words.contains(text.text())) {
      found.add(text.text());
    }
  }

  private void collect(String key, YamlNode value, Set<String> found) {
    if (words.contains(key)) {
      found.add(key);
    }
    for (String child : children.getOrDefault(key, List.of())) {
      if (holds(value, child)) {
        found.add(key + "." + child);
      }
    }
    collect(value, found);
  }

  /** Whether a word is one of a node's keys, its value, or an item of its list. */
  private static boolean holds(YamlNode node, String word) {
    if (node instanceof YamlNode.Keys mapping) {
      return mapping.entries().containsKey(word);
    }
    if (node instanceof YamlNode.Items list) {
      return list.items().stream()
          .anyMatch(item -> item instanceof YamlNode.Text && holds(item, word));
    }
    return node instanceof YamlNode.Text text && text.text().equals(word);
  }
}
