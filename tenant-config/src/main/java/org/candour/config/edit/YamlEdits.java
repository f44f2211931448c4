package org.candour.config.edit;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Computes and applies the difference between two values as a list of edits, so that a change made
 * to the raw text is handled like one submitted through a form.
 */
public final class YamlEdits {
  private YamlEdits() {}

  /**
   * Returns the edits that turn one document into another, in an order in which they can be
   * applied.
   */
  public static List<YamlEdit> between(YamlLayout before, YamlLayout after) {
    return between("", before.root().value(), after.root().value());
  }

  /** Returns the edits that turn one value at a path into another. */
  public static List<YamlEdit> between(String path, Object before, Object after) {
    List<YamlEdit> all = new ArrayList<>();
    compare(path, before, after, all);
    // Removals go last and in reverse order, so that list indexes stay valid.
    List<YamlEdit> removals =
        new ArrayList<>(all.stream().filter(YamlEdit.Remove.class::isInstance).toList());
    all.removeAll(removals);
    Collections.reverse(removals);
    all.sort(Comparator.comparing(YamlEdit.Add.class::isInstance));
    all.addAll(removals);
    return List.copyOf(all);
  }

  /** Applies the edits that {@link #between} computed, without parsing the whole text for each. */
  public static String applyAll(YamlLayout layout, List<YamlEdit> edits) {
    return BatchEditor.apply(layout, edits);
  }

  /** Applies the edits in order. */
  public static String apply(String yaml, List<YamlEdit> edits) {
    String changed = yaml;
    for (YamlEdit edit : edits) {
      changed = edit.applyTo(changed);
    }
    return changed;
  }

  /**
   * Applies each edit to the text of its own section only, to avoid reparsing a long document for
   * every edit.
   *
   * @param above the top-level key that contains the sections
   */
  public static String below(String above, String yaml, List<YamlEdit> edits) {
    YamlLayout layout =
        YamlLayout.of(yaml)
            .orElseThrow(() -> new IllegalArgumentException("the text cannot be read"));
    Map<String, List<YamlEdit>> byPart = new LinkedHashMap<>();
    for (YamlEdit edit : edits) {
      byPart.computeIfAbsent(part(above, layout, edit), at -> new ArrayList<>()).add(edit);
    }
    String changed = yaml;
    // Work backwards, so that the offsets of earlier sections stay valid.
    for (YamlSpan part : parts(above, layout)) {
      List<YamlEdit> yamlEdits = byPart.getOrDefault(part.path(), List.of());
      int line = yaml.lastIndexOf('\n', part.start()) + 1;
      int end = yaml.indexOf('\n', part.to());
      if (!yamlEdits.isEmpty()) {
        String alone = above + ":\n";
        String now = apply(alone + yaml.substring(line, end < 0 ? yaml.length() : end), yamlEdits);
        changed =
            changed.substring(0, line)
                + now.substring(alone.length()).stripTrailing()
                + (end < 0 ? "" : changed.substring(end));
      }
    }
    return apply(changed, byPart.getOrDefault("", List.of()));
  }

  private static List<YamlSpan> parts(String above, YamlLayout layout) {
    List<YamlSpan> all = new ArrayList<>(layout.has(above) ? layout.at(above).parts() : List.of());
    Collections.reverse(all);
    return all;
  }

  /**
   * Returns the path of the section that contains the edit and starts on its own line; empty if
   * there is none.
   */
  private static String part(String above, YamlLayout layout, YamlEdit edit) {
    return parts(above, layout).stream()
        .filter(yamlSpan -> beginsALine(layout.yaml(), yamlSpan))
        .map(YamlSpan::path)
        .filter(
            at ->
                edit.affectedPath().startsWith(at + ".")
                    || edit.affectedPath().startsWith(at + "["))
        .findFirst()
        .orElse("");
  }

  private static boolean beginsALine(String yaml, YamlSpan part) {
    return yaml.substring(yaml.lastIndexOf('\n', part.start()) + 1, part.start()).isBlank();
  }

  private static void compare(String path, Object was, Object is, List<YamlEdit> all) {
    if (path.endsWith(".asks") && isReordered(was, is)) {
      all.add(new YamlEdit.Put(path, is)); // The order of questions is part of the policy.
    } else if (was instanceof Map<?, ?> before && is instanceof Map<?, ?> now) {
      now.forEach((key, value) -> key(path, (String) key, before, value, all));
      before.keySet().stream()
          .filter(key -> !now.containsKey(key))
          .forEach(key -> all.add(new YamlEdit.Remove(below(path, (String) key))));
    } else if (was instanceof List<?> before && is instanceof List<?> now && !before.isEmpty()) {
      items(path, before, now, all);
    } else if (!was.equals(is)) {
      all.add(new YamlEdit.Put(path, is));
    }
  }

  private static void key(
      String path, String key, Map<?, ?> before, Object value, List<YamlEdit> all) {
    Object old = before.get(key);
    if (old == null) {
      all.add(new YamlEdit.Add(path, Optional.of(key), value));
    } else {
      compare(below(path, key), old, value, all);
    }
  }

  /** Diffs two lists item by item, as appends or as removals; otherwise replaces the whole list. */
  private static void items(String path, List<?> before, List<?> now, List<YamlEdit> all) {
    if (before.size() == now.size()) {
      for (int i = 0; i < before.size(); i++) {
        compare(path + "[" + i + "]", before.get(i), now.get(i), all);
      }
    } else if (now.size() > before.size() && now.subList(0, before.size()).equals(before)) {
      now.subList(before.size(), now.size())
          .forEach(item -> all.add(new YamlEdit.Add(path, Optional.empty(), item)));
    } else if (!now.isEmpty() && retainedIndexes(before, now).size() == now.size()) {
      List<Integer> kept = retainedIndexes(before, now);
      for (int i = 0; i < before.size(); i++) {
        if (!kept.contains(i)) {
          all.add(new YamlEdit.Remove(path + "[" + i + "]"));
        }
      }
    } else {
      all.add(new YamlEdit.Put(path, now));
    }
  }

  /** Returns the indexes of the items that remain, as long as their order is unchanged. */
  private static List<Integer> retainedIndexes(List<?> before, List<?> now) {
    List<Integer> kept = new ArrayList<>();
    for (int i = 0; i < before.size() && kept.size() < now.size(); i++) {
      if (before.get(i).equals(now.get(kept.size()))) {
        kept.add(i);
      }
    }
    return kept;
  }

  static String below(String path, String key) {
    return path.isEmpty() ? key : path + "." + key;
  }

  private static boolean isReordered(Object was, Object is) {
    return was instanceof Map<?, ?> before
        && is instanceof Map<?, ?> now
        && !before.keySet().stream()
            .filter(now::containsKey)
            .toList()
            .equals(now.keySet().stream().filter(before::containsKey).toList());
  }

  /**
   * Moves an entry of a block mapping above one of its siblings. Returns the text unchanged if they
   * are written in flow style.
   */
  public static String moveAbove(String yaml, String path, String sibling) {
    YamlLayout layout = YamlLayout.of(yaml).orElseThrow();
    YamlSpan moved = layout.at(path);
    YamlSpan below = layout.at(sibling);
    if (!beginsALine(yaml, moved)
        || !beginsALine(yaml, below)
        || moved.start() < below.start()
        || layout.parent(moved).filter(YamlSpan::flow).isPresent()) {
      return yaml;
    }
    int from = yaml.lastIndexOf('\n', moved.start()) + 1;
    int to = yaml.indexOf('\n', moved.to()) + 1;
    int at = yaml.lastIndexOf('\n', below.start()) + 1;
    while (at > 1
        && yaml.substring(yaml.lastIndexOf('\n', at - 2) + 1, at).strip().startsWith("#")) {
      at = yaml.lastIndexOf('\n', at - 2) + 1; // Comments stay with the sibling.
    }
    return to == 0
        ? yaml
        : yaml.substring(0, at)
            + yaml.substring(from, to)
            + yaml.substring(at, from)
            + yaml.substring(to);
  }
}
