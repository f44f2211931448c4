package org.candour.config.tree;

import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.candour.config.defect.Defect.Kind;
import org.candour.config.defect.Defects;
import org.candour.config.defect.Place;

/**
 * A mapping being parsed. It tracks which keys were looked up, and afterwards reports every other
 * key as unknown, suggesting the nearest valid one.
 */
public final class Section {
  /** The maximum number of valid keys listed in an error. */
  private static final int MOST_NAMED = 14;

  private final Node.Keys keys;
  private final Defects defects;
  private final boolean broken;
  private final Set<String> asked = new LinkedHashSet<>();
  private final Map<String, List<String>> missed = new LinkedHashMap<>();
  private final Map<String, Kind> kinds = new HashMap<>();
  private final Map<String, String> elsewhere = new HashMap<>();

  private Section(Node.Keys keys, Defects defects, boolean broken) {
    this.keys = keys;
    this.defects = defects;
    this.broken = broken;
  }

  /**
   * Parses a mapping. Any other kind of node produces one error and is parsed as if it were empty.
   */
  public static <T> T read(Node node, Defects defects, Function<Section, T> how) {
    Section section =
        node instanceof Node.Keys keys
            ? new Section(keys, defects, false)
            : new Section(new Node.Keys(node.place(), Map.of()), defects, true);
    T read = how.apply(section);
    if (section.broken) {
      String parts = String.join(": ..., ", section.missed.keySet());
      defects.add(node.place(), Kind.WRONG_SHAPE, node.shape(), "a set of keys", parts);
    }
    section.refuseTheRest();
    return read;
  }

  private void refuseTheRest() {
    defects.read(keys.place(), Collections.unmodifiableSet(asked));
    Set<String> meant = new HashSet<>();
    keys.entries()
        .forEach(
            (key, entry) -> {
              if (!asked.contains(key)) {
                meant.add(unknown(key, entry.key()));
              }
            });
    // A misspelt key is reported once, not also as missing.
    missed.forEach(
        (key, arguments) -> {
          if (!broken && !meant.contains(key)) {
            Kind kind = kinds.getOrDefault(key, Kind.MISSING);
            defects.add(keys.place(), kind, arguments.toArray(String[]::new));
          }
        });
  }

  /** Reports an unknown key and returns the one most likely intended. */
  private String unknown(String key, Place place) {
    if (elsewhere.containsKey(key)) {
      defects.add(place, Kind.UNKNOWN_KEY, key, "", "", "", elsewhere.getOrDefault(key, ""));
      return "";
    }
    Set<String> free = new LinkedHashSet<>(asked);
    free.removeAll(keys.entries().keySet());
    Optional<String> instead = OtherWord.instead(key, free);
    String near = instead.isPresent() ? "" : defects.nearest(key, asked);
    if (near.isEmpty()) {
      String known = free.size() > MOST_NAMED ? "" : String.join("”, “", free);
      defects.add(place, Kind.UNKNOWN_KEY, key, "", instead.orElse(""), known);
    } else {
      defects.add(place, Kind.UNKNOWN_KEY, key, near);
    }
    return instead.orElse(near);
  }

  public Place place() {
    return keys.place();
  }

  /** Returns the last key of the section's path, which is the id of the item it describes. */
  public String id() {
    String path = keys.place().path();
    return path.substring(path.lastIndexOf('.') + 1);
  }

  /** Returns whether the key is present, and marks it as valid here. */
  public boolean has(String key) {
    asked.add(key);
    return keys.entries().containsKey(key);
  }

  /**
   * Returns whether the key is present without marking it as valid, so that it may still be
   * reported as unknown.
   */
  public boolean holds(String key) {
    return keys.entries().containsKey(key);
  }

  /** Returns the value of an optional key. */
  public Optional<Node> node(String key) {
    asked.add(key);
    return keys.at(key);
  }

  /** Returns the value of a required key, recording an error if it is missing. */
  public Optional<Node> needed(String key) {
    Optional<Node> node = node(key);
    if (node.isEmpty()) {
      missed.put(key, List.of(key));
    }
    return node;
  }

  /** Records a missing key that has its own kind of error. */
  public void lacks(String key, Kind kind, String... arguments) {
    missed.put(key, List.of(arguments));
    kinds.put(key, kind);
  }

  /** Sets the suggested fix for a key that is invalid here but belongs elsewhere. */
  public void elsewhere(String key, String mend) {
    elsewhere.put(key, mend);
  }

  /** Reports an error at this section, unless the node is not a mapping at all. */
  public void missing(Kind kind, String... arguments) {
    if (!broken) {
      defects.add(keys.place(), kind, arguments);
    }
  }

  /** Returns the text of an optional key. */
  public Optional<Node.Text> maybe(String key) {
    return node(key).flatMap(this::text);
  }

  /** Returns the text of a required key, or an empty string if it is missing. */
  public String text(String key) {
    return needed(key).flatMap(this::text).map(Node.Text::text).orElse("");
  }

  /** Returns a node as text, reporting an error if it is blank or not a scalar. */
  public Optional<Node.Text> text(Node node) {
    if (!(node instanceof Node.Text text)) {
      defects.add(node.place(), Kind.WRONG_SHAPE, node.shape(), "text");
      return Optional.empty();
    }
    if (text.text().isBlank()) {
      defects.add(node.place(), Kind.BAD_VALUE, text.text(), "some text");
      return Optional.empty();
    }
    return Optional.of(text);
  }

  /**
   * Returns the items of an optional list. A single scalar or mapping counts as a one-item list.
   */
  public List<Node> items(String key) {
    return node(key)
        .map(n -> n instanceof Node.Items items ? items.items() : List.of(n))
        .orElse(List.of());
  }

  /** Returns the texts of an optional list. */
  public List<Node.Text> texts(String key) {
    return items(key).stream().flatMap(n -> text(n).stream()).toList();
  }

  /** Parses an optional subsection. */
  public <T> Optional<T> in(String key, Function<Section, T> how) {
    return node(key).map(node -> read(node, defects, how));
  }

  /** Parses the subsections under a key, by id in document order. */
  public <T> Map<String, T> each(String key, Function<Section, T> how) {
    return entries(key, node -> read(node, defects, how));
  }

  /** Parses the values under a key, by id in document order. */
  public <T> Map<String, T> entries(String key, Function<Node, T> how) {
    Map<String, T> all = new LinkedHashMap<>();
    node(key)
        .ifPresent(
            node -> {
              if (node instanceof Node.Keys below) {
                below.entries().forEach((id, entry) -> all.put(id, how.apply(entry.value())));
              } else {
                defects.add(node.place(), Kind.WRONG_SHAPE, node.shape(), "a set of keys");
              }
            });
    return all;
  }

  /** Parses an optional yes or no. */
  public boolean yes(String key, boolean otherwise) {
    return maybe(key).map(this::yes).orElse(otherwise);
  }

  private boolean yes(Node.Text text) {
    if (!text.text().equals("yes") && !text.text().equals("no")) {
      defects.add(text.place(), Kind.BAD_VALUE, text.text(), "yes or no");
    }
    return text.text().equals("yes");
  }
}
