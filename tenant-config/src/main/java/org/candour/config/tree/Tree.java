package org.candour.config.tree;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.candour.config.defect.Place;

/** A parsed document, with an index of node locations by path. */
public final class Tree {
  private final Node.Keys root;
  private final Map<String, Place> places = new HashMap<>();

  public Tree(Node.Keys root) {
    this.root = root;
    index(root);
  }

  public Node.Keys root() {
    return root;
  }

  /**
   * Returns the location of the first of these paths that exists, or else of the first path's
   * nearest ancestor.
   */
  public Place place(String... paths) {
    for (String path : paths) {
      Place place = places.get(path);
      if (place != null) {
        return place;
      }
    }
    return above(paths[0]).orElse(root.place());
  }

  private Optional<Place> above(String path) {
    int cut = Math.max(path.lastIndexOf('.'), path.lastIndexOf('['));
    if (cut <= 0) {
      return Optional.empty();
    }
    Place place = places.get(path.substring(0, cut));
    return place == null ? above(path.substring(0, cut)) : Optional.of(place);
  }

  /** Returns the pseudo-path under which a rule's definition is indexed. */
  public static String stating(String rule) {
    return "rule: " + rule;
  }

  private void index(Node node) {
    places.putIfAbsent(node.place().path(), node.place());
    if (node instanceof Node.Keys keys) {
      if (keys.at("says").isPresent() && keys.at("rule").orElse(keys) instanceof Node.Text id) {
        places.putIfAbsent(stating(id.text()), id.place());
      }
      keys.entries().values().forEach(this::index);
    } else if (node instanceof Node.Items items) {
      items.items().forEach(this::index);
    }
  }

  private void index(Node.Entry entry) {
    places.put(entry.key().path(), entry.key());
    index(entry.value());
  }
}
