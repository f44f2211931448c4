package org.candour.config.tree;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.config.defect.Place;

/**
 * A node in a YAML document. A collection is located at its key, and a scalar at its first
 * character.
 */
public sealed interface Node {
  Place place();

  /** Returns the node's type as worded in error messages, such as "text". */
  String shape();

  /** A scalar. There is no implicit typing: {@code no} and dates remain text. */
  record Text(Place place, String text) implements Node {
    @Override
    public String shape() {
      return "text";
    }
  }

  /** A sequence. */
  record Items(Place place, List<Node> items) implements Node {
    public Items {
      items = List.copyOf(items);
    }

    @Override
    public String shape() {
      return "a list";
    }
  }

  /** A mapping, in document order. */
  record Keys(Place place, Map<String, Entry> entries) implements Node {
    public Keys {
      entries = java.util.Collections.unmodifiableMap(new LinkedHashMap<>(entries));
    }

    @Override
    public String shape() {
      return "a set of keys";
    }

    public Optional<Node> at(String key) {
      return Optional.ofNullable(entries.get(key)).map(Entry::value);
    }
  }

  /** A mapping entry: the location of its key, and its value. */
  record Entry(Place key, Node value) {}
}
