package org.candour.config.yaml;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.candour.config.error.SourceLocation;

/** A parsed document, with an index of node locations by path. */
public final class YamlTree {
  /** The approximate size of a node with its key, locations and map entries. */
  private static final int NODE_BYTES = 350;

  private final YamlNode.Keys root;

  /** Filled on first use, because only a document with a semantic problem needs it. */
  private final Map<String, SourceLocation> locations = new HashMap<>();

  private final long estimatedBytes;

  public YamlTree(YamlNode.Keys root) {
    this.root = root;
    this.estimatedBytes = estimate(root);
  }

  public YamlNode.Keys root() {
    return root;
  }

  /** Estimates the heap that the tree retains, which deep paths can make far more than its text. */
  public long estimatedBytes() {
    return estimatedBytes;
  }

  /**
   * Returns the location of the first of these paths that exists, or else of the first path's
   * nearest ancestor.
   */
  public synchronized SourceLocation location(String... paths) {
    if (locations.isEmpty()) {
      index(root);
    }
    for (String path : paths) {
      SourceLocation location = locations.get(path);
      if (location != null) {
        return location;
      }
    }
    return nearestAncestor(paths[0]).orElse(root.location());
  }

  private Optional<SourceLocation> nearestAncestor(String path) {
    int cut = Math.max(path.lastIndexOf('.'), path.lastIndexOf('['));
    if (cut <= 0) {
      return Optional.empty();
    }
    SourceLocation location = locations.get(path.substring(0, cut));
    return location == null ? nearestAncestor(path.substring(0, cut)) : Optional.of(location);
  }

  /** Returns the pseudo-path under which a rule's definition is indexed. */
  public static String ruleDefinitionPath(String rule) {
    return "rule: " + rule;
  }

  private static long estimate(YamlNode node) {
    long bytes = NODE_BYTES + 2L * node.location().path().length();
    if (node instanceof YamlNode.Keys keys) {
      for (YamlNode.Entry entry : keys.entries().values()) {
        bytes += estimate(entry.value());
      }
    } else if (node instanceof YamlNode.Items items) {
      for (YamlNode item : items.items()) {
        bytes += estimate(item);
      }
    } else if (node instanceof YamlNode.Text text) {
      bytes += 2L * text.text().length();
    }
    return bytes;
  }

  private void index(YamlNode node) {
    locations.putIfAbsent(node.location().path(), node.location());
    if (node instanceof YamlNode.Keys keys) {
      if (keys.at("says").isPresent() && keys.at("rule").orElse(keys) instanceof YamlNode.Text id) {
        locations.putIfAbsent(ruleDefinitionPath(id.text()), id.location());
      }
      keys.entries().values().forEach(this::index);
    } else if (node instanceof YamlNode.Items items) {
      items.items().forEach(this::index);
    }
  }

  private void index(YamlNode.Entry entry) {
    locations.put(entry.key().path(), entry.key());
    index(entry.value());
  }
}
