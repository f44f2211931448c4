package org.candour.config.yaml;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.config.error.SourceLocation;

/**
 * A node in a YAML document. A collection is located at its key, and a scalar at its first
 * character.
 */
public sealed interface YamlNode {
  SourceLocation location();

  /** Returns the node's type as worded in error messages, such as "text". */
  String shape();

  /** Returns the text under a key, if this is a mapping that has one. */
  default Optional<String> textAt(String key) {
    return this instanceof Keys keys && keys.at(key).orElse(null) instanceof Text text
        ? Optional.of(text.text())
        : Optional.empty();
  }

  /** A scalar. There is no implicit typing: {@code no} and dates remain text. */
  record Text(SourceLocation location, String text) implements YamlNode {
    @Override
    public String shape() {
      return "text";
    }
  }

  /** A sequence. */
  record Items(SourceLocation location, List<YamlNode> items) implements YamlNode {
    public Items {
      items = List.copyOf(items);
    }

    @Override
    public String shape() {
      return "a list";
    }
  }

  /** A mapping, in document order. */
  record Keys(SourceLocation location, Map<String, Entry> entries) implements YamlNode {
    public Keys {
      entries = java.util.Collections.unmodifiableMap(new LinkedHashMap<>(entries));
    }

    @Override
    public String shape() {
      return "a set of keys";
    }

    public Optional<YamlNode> at(String key) {
      return Optional.ofNullable(entries.get(key)).map(Entry::value);
    }
  }

  /** A mapping entry: the location of its key, and its value. */
  record Entry(SourceLocation key, YamlNode value) {}
}
