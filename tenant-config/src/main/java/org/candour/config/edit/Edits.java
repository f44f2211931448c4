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
public final class Edits {
  private Edits() {}

  /**
   * Returns the edits that turn one document into another, in an order in which they can be
   * applied.
   */
  public static List<Edit> between(Layout was, Layout is) {
    return between("", was.root().value(), is.root().value());
  }

  /** Returns the edits that turn one value at a path into another. */
  public static List<Edit> between(String path, Object was, Object is) {
    List<Edit> all = new ArrayList<>();
    compare(path, was, is, all);
    // Removals go last and in reverse order, so that list indexes stay valid.
    List<Edit> gone = new ArrayList<>(all.stream().filter(Edit.Remove.class::isInstance).toList());
    all.removeAll(gone);
    Collections.reverse(gone);
    all.sort(Comparator.comparing(Edit.Add.class::isInstance));
    all.addAll(gone);
    return List.copyOf(all);
  }

  /** Applies the edits in order. */
  public static String on(String yaml, List<Edit> edits) {
    String changed = yaml;
    for (Edit edit : edits) {
      changed = edit.on(changed);
    }
    return changed;
  }

  /**
   * Applies each edit to the text of its own section only, to avoid reparsing a long document for
   * every edit.
   *
   * @param above the top-level key that contains the sections
   */
  public static String below(String above, String yaml, List<Edit> edits) {
    Layout layout =
        Layout.of(yaml).orElseThrow(() -> new IllegalArgumentException("the text cannot be read"));
    Map<String, List<Edit>> byPart = new LinkedHashMap<>();
    for (Edit edit : edits) {
      byPart.computeIfAbsent(part(above, layout, edit), at -> new ArrayList<>()).add(edit);
    }
    String changed = yaml;
    // Work backwards, so that the offsets of earlier sections stay valid.
    for (Span part : parts(above, layout)) {
      List<Edit> its = byPart.getOrDefault(part.path(), List.of());
      int line = yaml.lastIndexOf('\n', part.start()) + 1;
      int end = yaml.indexOf('\n', part.to());
      if (!its.isEmpty()) {
        String alone = above + ":\n";
        String now = on(alone + yaml.substring(line, end < 0 ? yaml.length() : end), its);
        changed =
            changed.substring(0, line)
                + now.substring(alone.length()).stripTrailing()
                + (end < 0 ? "" : changed.substring(end));
      }
    }
    return on(changed, byPart.getOrDefault("", List.of()));
  }

  private static List<Span> parts(String above, Layout layout) {
    List<Span> all = new ArrayList<>(layout.has(above) ? layout.at(above).parts() : List.of());
    Collections.reverse(all);
    return all;
  }

  /**
   * Returns the path of the section that contains the edit and starts on its own line; empty if
   * there is none.
   */
  private static String part(String above, Layout layout, Edit edit) {
    return parts(above, layout).stream()
        .filter(one -> beginsALine(layout.yaml(), one))
        .map(Span::path)
        .filter(at -> edit.where().startsWith(at + ".") || edit.where().startsWith(at + "["))
        .findFirst()
        .orElse("");
  }

  private static boolean beginsALine(String yaml, Span part) {
    return yaml.substring(yaml.lastIndexOf('\n', part.start()) + 1, part.start()).isBlank();
  }

  private static void compare(String path, Object was, Object is, List<Edit> all) {
    if (was instanceof Map<?, ?> before && is instanceof Map<?, ?> now) {
      now.forEach((key, value) -> key(path, (String) key, before, value, all));
      before.keySet().stream()
          .filter(key -> !now.containsKey(key))
          .forEach(key -> all.add(new Edit.Remove(below(path, (String) key))));
    } else if (was instanceof List<?> before && is instanceof List<?> now && !before.isEmpty()) {
      items(path, before, now, all);
    } else if (!was.equals(is)) {
      all.add(new Edit.Put(path, is));
    }
  }

  private static void key(String path, String key, Map<?, ?> before, Object value, List<Edit> all) {
    Object old = before.get(key);
    if (old == null) {
      all.add(new Edit.Add(path, Optional.of(key), value));
    } else {
      compare(below(path, key), old, value, all);
    }
  }

  /** Diffs two lists item by item, as appends or as removals; otherwise replaces the whole list. */
  private static void items(String path, List<?> before, List<?> now, List<Edit> all) {
    if (before.size() == now.size()) {
      for (int i = 0; i < before.size(); i++) {
        compare(path + "[" + i + "]", before.get(i), now.get(i), all);
      }
    } else if (now.size() > before.size() && now.subList(0, before.size()).equals(before)) {
      now.subList(before.size(), now.size())
          .forEach(one -> all.add(new Edit.Add(path, Optional.empty(), one)));
    } else if (!now.isEmpty() && kept(before, now).size() == now.size()) {
      List<Integer> kept = kept(before, now);
      for (int i = 0; i < before.size(); i++) {
        if (!kept.contains(i)) {
          all.add(new Edit.Remove(path + "[" + i + "]"));
        }
      }
    } else {
      all.add(new Edit.Put(path, now));
    }
  }

  /** Returns the indexes of the items that remain, as long as their order is unchanged. */
  private static List<Integer> kept(List<?> before, List<?> now) {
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
}
