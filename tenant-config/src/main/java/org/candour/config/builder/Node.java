package org.candour.config.builder;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.candour.config.form.ReferenceOptions;
import org.jspecify.annotations.Nullable;

/**
 * A mapping in a policy document. Changes to it, or to the mappings inside it, are made in place.
 */
record Node(Map<String, Object> entries) {

  static Node empty() {
    return new Node(new LinkedHashMap<>());
  }

  /** Returns a deep copy of a mapping; empty if the value is not one. */
  static Node copyOf(Object value) {
    return of(copy(value));
  }

  private static Object copy(Object value) {
    if (value instanceof Map<?, ?> map) {
      Map<String, Object> copy = new LinkedHashMap<>();
      map.forEach((key, child) -> copy.put((String) key, copy(child)));
      return copy;
    }
    return value instanceof List<?> items ? items.stream().map(Node::copy).toList() : value;
  }

  @SuppressWarnings("unchecked") // Every mapping in a copied document has string keys.
  static Node of(@Nullable Object value) {
    return value instanceof Map<?, ?> map ? new Node((Map<String, Object>) map) : empty();
  }

  boolean has(String key) {
    return entries.containsKey(key);
  }

  boolean isMapping(String key) {
    return entries.get(key) instanceof Map<?, ?>;
  }

  List<String> keys() {
    return List.copyOf(entries.keySet());
  }

  /** Returns a scalar; empty if the key is missing or holds something else. */
  String text(String key) {
    return entries.get(key) instanceof String text ? text : "";
  }

  /** Returns a list, in which a single value counts as one item. */
  List<Object> items(String key) {
    Object value = entries.get(key);
    if (value == null) {
      return List.of();
    }
    return value instanceof List<?> items ? List.copyOf(items) : List.of(value);
  }

  List<String> texts(String key) {
    return items(key).stream().filter(String.class::isInstance).map(String.class::cast).toList();
  }

  /** Returns a nested mapping or, if there is none, an empty one that is not attached. */
  Node get(String key) {
    return of(entries.get(key));
  }

  Node at(String path) {
    Node node = this;
    for (String key : path.split("\\.", -1)) {
      node = node.get(key);
    }
    return node;
  }

  /** Returns a nested mapping, adding it if necessary. */
  Node open(String key) {
    if (!isMapping(key)) {
      entries.put(key, new LinkedHashMap<String, Object>());
    }
    return get(key);
  }

  /** Returns the display name of a nested entry. */
  String nameOf(String key) {
    return ReferenceOptions.name(entries.getOrDefault(key, key)).orElse(key);
  }

  /** Returns the display names of all nested entries except one. */
  List<String> namesExcept(String key) {
    return keys().stream().filter(other -> !other.equals(key)).map(this::nameOf).toList();
  }

  /** Sets a value. An empty text or list removes the key. */
  Node set(String key, Object value) {
    if (value.equals("") || value.equals(List.of())) {
      entries.remove(key);
    } else {
      entries.put(key, value instanceof Node node ? node.entries : value);
    }
    return this;
  }

  void remove(Collection<String> keys) {
    keys.forEach(entries::remove);
  }

  /** Returns this mapping and every mapping inside it. */
  Stream<Node> descendants() {
    return descendants(entries);
  }

  private static Stream<Node> descendants(Object value) {
    if (value instanceof Map<?, ?> map) {
      return Stream.concat(Stream.of(of(map)), map.values().stream().flatMap(Node::descendants));
    }
    return value instanceof List<?> items
        ? items.stream().flatMap(Node::descendants)
        : Stream.empty();
  }
}
