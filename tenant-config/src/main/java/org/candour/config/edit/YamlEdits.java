package org.candour.config.edit;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.candour.config.tree.PolicyNode;
import org.candour.config.tree.PolicyPath;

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
    return between(PolicyNode.of(PolicyPath.of(path), before), PolicyNode.of(after));
  }

  /** Returns the edits that give a node of a document another value. */
  public static List<YamlEdit> between(PolicyNode before, PolicyNode after) {
    List<YamlEdit> all = new ArrayList<>();
    compare(before, after, all);
    // Removals go last and in reverse order, so that list indexes stay valid.
    List<YamlEdit> removals =
        new ArrayList<>(all.stream().filter(YamlEdit.Remove.class::isInstance).toList());
    all.removeAll(removals);
    Collections.reverse(removals);
    all.sort(Comparator.comparing(YamlEdit.Add.class::isInstance));
    all.addAll(removals);
    return List.copyOf(all);
  }

  /** Applies the edits in order. */
  public static String apply(String yaml, List<YamlEdit> edits) {
    String changed = yaml;
    for (YamlEdit edit : edits) {
      changed = edit.applyTo(changed);
    }
    return changed;
  }

  private static boolean beginsALine(String yaml, YamlSpan part) {
    return yaml.substring(yaml.lastIndexOf('\n', part.start()) + 1, part.start()).isBlank();
  }

  private static void compare(PolicyNode before, PolicyNode after, List<YamlEdit> all) {
    if (isReordered(before, after)) {
      all.add(new YamlEdit.Put(before.path().text(), after));
    } else if (before.isMapping() && after.isMapping()) {
      compareKeys(before, after, all);
    } else if (before.isList() && after.isList() && !before.items().isEmpty()) {
      compareItems(before.path().text(), before.items(), after.items(), all);
    } else if (!before.equals(after)) {
      all.add(new YamlEdit.Put(before.path().text(), after));
    }
  }

  private static void compareKeys(PolicyNode before, PolicyNode after, List<YamlEdit> all) {
    for (String key : after.keysWith(before)) {
      if (!before.has(key)) {
        all.add(new YamlEdit.Add(before.path().text(), Optional.of(key), after.get(key)));
      } else if (!after.has(key)) {
        all.add(new YamlEdit.Remove(before.path().child(key).text()));
      } else {
        compare(before.get(key), after.get(key), all);
      }
    }
  }

  /** Diffs two lists item by item, as appends or as removals; otherwise replaces the whole list. */
  private static void compareItems(
      String path, List<PolicyNode> before, List<PolicyNode> now, List<YamlEdit> all) {
    if (before.size() == now.size()) {
      for (int i = 0; i < before.size(); i++) {
        compare(before.get(i), now.get(i), all);
      }
    } else if (now.size() > before.size() && now.subList(0, before.size()).equals(before)) {
      now.subList(before.size(), now.size())
          .forEach(item -> all.add(new YamlEdit.Add(path, Optional.empty(), item)));
    } else if (!now.isEmpty() && retainedIndexes(before, now).size() == now.size()) {
      List<Integer> kept = retainedIndexes(before, now);
      for (int i = 0; i < before.size(); i++) {
        if (!kept.contains(i)) {
          all.add(new YamlEdit.Remove(before.get(i).path().text()));
        }
      }
    } else {
      all.add(new YamlEdit.Put(path, now));
    }
  }

  /** Returns the indexes of the items that remain, as long as their order is unchanged. */
  private static List<Integer> retainedIndexes(List<PolicyNode> before, List<PolicyNode> now) {
    List<Integer> kept = new ArrayList<>();
    for (int i = 0; i < before.size() && kept.size() < now.size(); i++) {
      if (before.get(i).equals(now.get(kept.size()))) {
        kept.add(i);
      }
    }
    return kept;
  }

  /** The order of questions is part of the policy, unlike that of other keys. */
  private static boolean isReordered(PolicyNode before, PolicyNode after) {
    return before.key().equals("asks")
        && !before.keys().stream()
            .filter(after::has)
            .toList()
            .equals(after.keys().stream().filter(before::has).toList());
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

  /** Returns a document with one key set, whether or not its section has it yet. */
  public static String set(String yaml, PolicyPath path, Object value) {
    return YamlLayout.of(yaml)
        .orElseThrow(() -> new IllegalArgumentException("the text cannot be read"))
        .editToSet(path, value)
        .applyTo(yaml);
  }
}
