package org.candour.config.tree;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A text, list or mapping in a policy, its examples or its schema, or the absence of one.
 *
 * <p>A draft can have any shape, so reading never fails: a node that is missing or has another
 * shape has no keys and an empty text. A mapping is edited in place, and {@code YamlEdits.between}
 * turns the difference into edits of the text. Nodes are equal if their values are.
 */
public final class PolicyNode {

  public static final PolicyNode MISSING = of(null);

  /** Most nodes are never asked for their path, so it is built from these on demand. */
  private final @Nullable PolicyNode parent;

  private final String segment;
  private final @Nullable Object value;

  private PolicyNode(@Nullable PolicyNode parent, String segment, @Nullable Object value) {
    this.parent = parent;
    this.segment = segment;
    this.value = value instanceof PolicyNode node ? node.value : value;
  }

  /** Wraps a string, list, map or node as a root. A map is not copied. */
  public static PolicyNode of(@Nullable Object value) {
    return of(PolicyPath.ROOT, value);
  }

  public static PolicyNode of(PolicyPath path, @Nullable Object value) {
    return new PolicyNode(null, path.text(), value instanceof List<?> ? unwrap(value) : value);
  }

  /** Returns a new mapping. */
  public static PolicyNode empty() {
    return of(new LinkedHashMap<String, Object>());
  }

  public PolicyPath path() {
    if (parent == null) {
      return PolicyPath.of(segment);
    }
    return parent.isList() ? PolicyPath.of(parent.path() + segment) : parent.path().child(segment);
  }

  /** Returns the key that holds this node or, for an item, its list. */
  public String key() {
    if (parent == null) {
      return path().withoutLastIndex().key();
    }
    return parent.isList() ? parent.key() : segment;
  }

  public boolean exists() {
    return value != null;
  }

  public Optional<PolicyNode> optional() {
    return exists() ? Optional.of(this) : Optional.empty();
  }

  public boolean isText() {
    return value instanceof String;
  }

  public boolean isList() {
    return value instanceof List<?>;
  }

  public boolean isMapping() {
    return value instanceof Map<?, ?>;
  }

  /** Returns whether this is exactly the given text. */
  public boolean is(String text) {
    return text.equals(value);
  }

  /** Returns the string, list or map of a node that exists. */
  public Object value() {
    return Objects.requireNonNull(value, segment);
  }

  public String text() {
    return value instanceof String text ? text : "";
  }

  public String text(String key) {
    return get(key).text();
  }

  public Optional<String> findText(String key) {
    return entries().get(key) instanceof String text ? Optional.of(text) : Optional.empty();
  }

  /** Returns the items of a list. A single value counts as a list of one. */
  public List<PolicyNode> items() {
    if (!(value instanceof List<?> list)) {
      return exists() ? List.of(this) : List.of();
    }
    List<PolicyNode> items = new ArrayList<>(list.size());
    for (Object item : list) {
      items.add(new PolicyNode(this, "[" + items.size() + "]", item));
    }
    return Collections.unmodifiableList(items);
  }

  public List<PolicyNode> items(String key) {
    return get(key).items();
  }

  /** Returns the items that are texts. */
  public List<String> texts() {
    return items().stream().filter(PolicyNode::isText).map(PolicyNode::text).toList();
  }

  public List<String> texts(String key) {
    return get(key).texts();
  }

  public boolean has(String key) {
    return entries().containsKey(key);
  }

  public boolean hasKeys() {
    return !entries().isEmpty();
  }

  public List<String> keys() {
    return List.copyOf(entries().keySet());
  }

  /** Returns this mapping's keys, then those that only the other has. */
  public List<String> keysWith(PolicyNode other) {
    return Stream.concat(keys().stream(), other.keys().stream()).distinct().toList();
  }

  public PolicyNode get(String key) {
    return new PolicyNode(this, key, entries().get(key));
  }

  public Optional<PolicyNode> findMapping(String key) {
    return Optional.of(get(key)).filter(PolicyNode::isMapping);
  }

  /** Follows a path of keys from this node. */
  public PolicyNode at(PolicyPath path) {
    PolicyNode node = this;
    for (String key : path.segments()) {
      node = node.get(key);
    }
    return node;
  }

  /** Returns the values of a mapping, in document order. */
  public List<PolicyNode> children() {
    return entries().keySet().stream().map(this::get).toList();
  }

  /** Returns this node and every node inside it, in document order. */
  public Stream<PolicyNode> descendants() {
    List<PolicyNode> all = new ArrayList<>();
    collect(all);
    return all.stream();
  }

  private void collect(List<PolicyNode> all) {
    all.add(this);
    for (PolicyNode inner : isList() ? items() : children()) {
      inner.collect(all);
    }
  }

  /** Returns this node if it is a mapping, and otherwise a new one that is not in the document. */
  public PolicyNode orEmpty() {
    return isMapping() ? this : withValue(new LinkedHashMap<String, Object>());
  }

  /** Returns a nested mapping, adding it if necessary. */
  public PolicyNode open(String key) {
    if (!get(key).isMapping()) {
      put(key, empty());
    }
    return get(key);
  }

  /** Sets a key of a mapping. Like the other edits, it does nothing to a node of another shape. */
  public PolicyNode put(String key, Object child) {
    if (isMapping()) {
      entries().put(key, unwrap(child));
    }
    return this;
  }

  public PolicyNode putIfAbsent(String key, Object child) {
    return has(key) ? this : put(key, child);
  }

  public PolicyNode putAll(PolicyNode other) {
    other.entries().forEach(this::put);
    return this;
  }

  /** Sets a key, or removes it if the value is an empty text or list. */
  public PolicyNode set(String key, Object child) {
    return child.equals("") || child.equals(List.of()) ? remove(key) : put(key, child);
  }

  public PolicyNode remove(String... keys) {
    return remove(List.of(keys));
  }

  public PolicyNode remove(Collection<String> keys) {
    if (isMapping()) {
      keys.forEach(entries()::remove);
    }
    return this;
  }

  /** Returns a deep copy, which can be edited without changing this node. */
  public PolicyNode copy() {
    return map(PolicyNode::copy);
  }

  /** Returns a new mapping with only these keys, in document order. */
  public PolicyNode only(Collection<String> keys) {
    Map<String, Object> kept = new LinkedHashMap<>(entries());
    kept.keySet().retainAll(keys);
    return withValue(kept);
  }

  /**
   * Returns a new list or mapping with each item or value replaced. A text is returned as it is.
   */
  public PolicyNode map(Function<PolicyNode, Object> replacement) {
    return map(UnaryOperator.identity(), replacement);
  }

  /** Like {@link #map(Function)}, but also renames the keys. */
  public PolicyNode map(UnaryOperator<String> rename, Function<PolicyNode, Object> replacement) {
    if (isList()) {
      return withValue(items().stream().map(replacement).map(PolicyNode::unwrap).toList());
    }
    if (!isMapping()) {
      return this;
    }
    PolicyNode mapped = withValue(new LinkedHashMap<String, Object>());
    for (String key : entries().keySet()) {
      mapped.put(rename.apply(key), replacement.apply(get(key)));
    }
    return mapped;
  }

  /** Returns a deep copy with every text replaced. */
  public PolicyNode mapTexts(UnaryOperator<String> replacement) {
    return isText()
        ? withValue(replacement.apply(text()))
        : map(inner -> inner.mapTexts(replacement));
  }

  public Map<String, Object> asMap() {
    return Collections.unmodifiableMap(entries());
  }

  private PolicyNode withValue(Object other) {
    return new PolicyNode(parent, segment, other);
  }

  @SuppressWarnings("unchecked") // Every key in a document is a string.
  private Map<String, Object> entries() {
    return value instanceof Map<?, ?> map ? (Map<String, Object>) map : Map.of();
  }

  private static Object unwrap(Object value) {
    if (value instanceof List<?> items) {
      return items.stream().map(PolicyNode::unwrap).toList();
    }
    return value instanceof PolicyNode node ? node.value() : value;
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof PolicyNode node && Objects.equals(value, node.value);
  }

  @Override
  public int hashCode() {
    return Objects.hashCode(value);
  }

  /**
   * Returns a text as it is, a list in brackets, a mapping in braces, and nothing if it is missing.
   */
  @Override
  public String toString() {
    return Objects.toString(value, "");
  }
}
