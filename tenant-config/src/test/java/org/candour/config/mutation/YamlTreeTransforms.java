package org.candour.config.mutation;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.UnaryOperator;
import org.candour.config.error.SourceLocation;
import org.candour.config.yaml.YamlNode;

/** Transformations of a document tree. Trees are immutable, so each returns a new one. */
final class YamlTreeTransforms {
  private YamlTreeTransforms() {}

  /** Replaces one node, or removes it if {@code other} is empty. */
  static YamlNode.Keys put(YamlNode.Keys root, YamlNode old, Optional<YamlNode> other) {
    return (YamlNode.Keys)
        transform(root, node -> node == old ? other : Optional.of(node)).orElse(root);
  }

  /**
   * Transforms the nodes top-down. A node mapped to empty is removed with its key. Unchanged
   * subtrees are shared, not copied.
   */
  static Optional<YamlNode> transform(
      YamlNode node, java.util.function.Function<YamlNode, Optional<YamlNode>> how) {
    Optional<YamlNode> changed = how.apply(node);
    if (changed.isEmpty() || changed.get() != node) {
      return changed;
    }
    if (node instanceof YamlNode.Keys keys) {
      YamlNode.Keys result = keys;
      for (Map.Entry<String, YamlNode.Entry> entry : keys.entries().entrySet()) {
        YamlNode.Entry old = entry.getValue();
        Optional<YamlNode> value = transform(old.value(), how);
        if (value.isEmpty()) {
          result = without(result, entry.getKey());
        } else if (value.get() != old.value()) {
          Map<String, YamlNode.Entry> entries = new LinkedHashMap<>(result.entries());
          entries.put(entry.getKey(), new YamlNode.Entry(old.key(), value.get()));
          result = new YamlNode.Keys(keys.location(), entries);
        }
      }
      return Optional.of(result);
    }
    if (node instanceof YamlNode.Items items) {
      List<YamlNode> all = new ArrayList<>();
      items.items().forEach(item -> transform(item, how).ifPresent(all::add));
      return Optional.of(
          all.equals(items.items()) ? items : new YamlNode.Items(items.location(), all));
    }
    return Optional.of(node);
  }

  static YamlNode.Keys without(YamlNode.Keys keys, String... gone) {
    return with(
        keys,
        entries -> {
          for (String key : gone) {
            entries.remove(key);
          }
          return entries;
        });
  }

  /** Returns the mapping with a key added or replaced. */
  static YamlNode.Keys with(YamlNode.Keys keys, String key, YamlNode value) {
    return with(
        keys,
        entries -> {
          entries.put(key, new YamlNode.Entry(keys.location(), value));
          return entries;
        });
  }

  private static YamlNode.Keys with(
      YamlNode.Keys keys, UnaryOperator<Map<String, YamlNode.Entry>> how) {
    return new YamlNode.Keys(keys.location(), how.apply(new LinkedHashMap<>(keys.entries())));
  }

  /** Returns the text under a key, if there is one. */
  static Optional<String> text(YamlNode.Keys keys, String key) {
    return keys.at(key)
        .filter(YamlNode.Text.class::isInstance)
        .map(node -> ((YamlNode.Text) node).text());
  }

  /** Returns the texts of a list. A single text counts as a one-item list. */
  static List<String> texts(YamlNode.Keys keys, String key) {
    List<String> all = new ArrayList<>();
    YamlNode node = keys.at(key).orElse(keys);
    List<YamlNode> items = node instanceof YamlNode.Items list ? list.items() : List.of(node);
    for (YamlNode item : items) {
      if (item instanceof YamlNode.Text text) {
        all.add(text.text());
      }
    }
    return all;
  }

  /** Creates a text node at another node's location. */
  static YamlNode.Text textAt(YamlNode where, String text) {
    return new YamlNode.Text(where.location(), text);
  }

  /** Visits every mapping with its ancestors, outermost first. */
  static void forEachMapping(
      YamlNode node,
      List<YamlNode.Keys> above,
      BiConsumer<YamlNode.Keys, List<YamlNode.Keys>> visitor) {
    if (node instanceof YamlNode.Items items) {
      items.items().forEach(item -> forEachMapping(item, above, visitor));
    } else if (node instanceof YamlNode.Keys keys) {
      visitor.accept(keys, above);
      List<YamlNode.Keys> deeper = new ArrayList<>(above);
      deeper.add(keys);
      keys.entries().values().forEach(entry -> forEachMapping(entry.value(), deeper, visitor));
    }
  }

  static SourceLocation noLocation() {
    return new SourceLocation("", 1, 1);
  }
}
