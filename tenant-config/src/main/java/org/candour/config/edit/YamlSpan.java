package org.candour.config.edit;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.snakeyaml.engine.v2.common.ScalarStyle;

/**
 * The range of one node in the source text, excluding its key. Offsets are Java string indexes.
 *
 * @param flow whether the node is, or is inside, a flow collection
 * @param style the scalar style; plain for a collection
 * @param text the scalar value; empty for a collection
 */
record YamlSpan(
    String path,
    Optional<Key> key,
    int from,
    int to,
    boolean flow,
    Kind kind,
    ScalarStyle style,
    String text,
    List<YamlSpan> parts) {

  enum Kind {
    TEXT,
    KEYS,
    ITEMS
  }

  /** A key and its range in the source text. */
  record Key(String name, int from, int to) {}

  YamlSpan {
    parts = List.copyOf(parts);
  }

  boolean isText() {
    return kind == Kind.TEXT;
  }

  boolean hasKeys() {
    return kind == Kind.KEYS;
  }

  /** Returns the start offset, including the key if there is one. */
  int start() {
    return key.map(Key::from).orElse(from);
  }

  /** Returns the node's value: a string, or a list or map of values. */
  Object value() {
    return switch (kind) {
      case TEXT -> text;
      case ITEMS -> parts.stream().map(YamlSpan::value).toList();
      case KEYS -> {
        Map<String, Object> all = new LinkedHashMap<>();
        parts.forEach(part -> all.put(part.key().orElseThrow().name(), part.value()));
        yield all;
      }
    };
  }
}
