package org.candour.config.yaml;

import java.util.ArrayList;
import java.util.HashMap;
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

  boolean areIn(YamlNode node) {
    if (node instanceof YamlNode.Keys mapping) {
      for (var entry : mapping.entries().entrySet()) {
        YamlNode value = entry.getValue().value();
        if (words.contains(entry.getKey()) || hasChild(entry.getKey(), value) || areIn(value)) {
          return true;
        }
      }
      return false;
    }
    if (node instanceof YamlNode.Text text) {
      return words.contains(text.text());
    }
    return node instanceof YamlNode.Items list && list.items().stream().anyMatch(this::areIn);
  }

  private boolean hasChild(String parent, YamlNode node) {
    List<String> sought = children.get(parent);
    return sought != null && sought.stream().anyMatch(word -> holds(node, word));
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
