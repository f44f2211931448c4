package org.candour.config.edit;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import org.candour.config.tree.PolicyPath;

/**
 * Applies the edits that {@link YamlEdits#between} computes, each to the smallest section that
 * contains it. An edit parses its result, which is too slow on a whole policy when an update
 * changes hundreds of values.
 */
public final class BatchEditor {
  private BatchEditor() {}

  /** A section of the text, preceded by its ancestors' keys so that paths still resolve. */
  private record Section(String ancestors, int from, int to) {}

  public static String apply(YamlLayout layout, List<YamlEdit> edits) {
    // Sections at the same depth cannot overlap, so one parse serves them all.
    NavigableMap<Integer, List<YamlEdit>> byDepth = new TreeMap<>();
    for (YamlEdit edit : edits) {
      byDepth.computeIfAbsent(enclosing(layout, edit).size(), d -> new ArrayList<>()).add(edit);
    }
    String text = layout.yaml();
    for (Map.Entry<Integer, List<YamlEdit>> level : byDepth.descendingMap().entrySet()) {
      text =
          level.getKey() == 0
              ? YamlEdits.apply(text, level.getValue())
              : applyToSections(YamlLayout.of(text).orElseThrow(), level.getValue());
    }
    return text;
  }

  private static String applyToSections(YamlLayout layout, List<YamlEdit> edits) {
    String newline = layout.yaml().contains("\r\n") ? "\r\n" : "\n";
    Map<Section, List<YamlEdit>> bySection = new LinkedHashMap<>();
    for (YamlEdit edit : edits) {
      Section section = section(layout.yaml(), newline, enclosing(layout, edit));
      bySection.computeIfAbsent(section, s -> new ArrayList<>()).add(edit);
    }
    StringBuilder text = new StringBuilder(layout.yaml());
    // Work backwards, so that the offsets of earlier sections stay valid.
    bySection.entrySet().stream()
        .sorted(Map.Entry.comparingByKey(Comparator.comparingInt(Section::from).reversed()))
        .forEachOrdered(
            entry -> {
              Section section = entry.getKey();
              String before = section.ancestors() + text.substring(section.from(), section.to());
              String after = YamlEdits.apply(before, entry.getValue());
              text.replace(
                  section.from(), section.to(), after.substring(section.ancestors().length()));
            });
    return text.toString();
  }

  /** Returns the entries of block mappings that contain the edit, outermost first. */
  private static List<YamlSpan> enclosing(YamlLayout layout, YamlEdit edit) {
    List<YamlSpan> entries = new ArrayList<>();
    Optional<YamlSpan> next = childContaining(layout.yaml(), layout.root(), edit.affectedPath());
    while (next.isPresent()) {
      entries.add(next.get());
      next = childContaining(layout.yaml(), next.get(), edit.affectedPath());
    }
    return entries;
  }

  private static Optional<YamlSpan> childContaining(String yaml, YamlSpan parent, String path) {
    if (!parent.hasKeys() || parent.flow()) {
      return Optional.empty();
    }
    return parent.parts().stream()
        .filter(child -> PolicyPath.of(path).isBelow(PolicyPath.of(child.path())))
        .filter(child -> yaml.substring(lineStart(yaml, child), child.start()).isBlank())
        .findFirst();
  }

  private static Section section(String yaml, String newline, List<YamlSpan> entries) {
    StringBuilder ancestors = new StringBuilder();
    for (YamlSpan ancestor : entries.subList(0, entries.size() - 1)) {
      ancestors
          .append(yaml, lineStart(yaml, ancestor), ancestor.key().orElseThrow().to())
          .append(':')
          .append(newline);
    }
    YamlSpan entry = entries.get(entries.size() - 1);
    int lineEnd = yaml.indexOf('\n', entry.to() - 1);
    return new Section(
        ancestors.toString(), lineStart(yaml, entry), lineEnd < 0 ? yaml.length() : lineEnd + 1);
  }

  private static int lineStart(String yaml, YamlSpan entry) {
    return yaml.lastIndexOf('\n', entry.start()) + 1;
  }
}
