package org.candour.document.read.text;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * The properties of a run, paragraph, cell, row or table, from every place that can set them.
 *
 * @param levels the defaults, each kind of style, then direct formatting; the weakest comes first
 */
record DocxFormat(List<List<DocxNode>> levels) {
  /** Takes one kind of properties, such as {@code rPr}, from each of their owners. */
  static DocxFormat of(String kind, List<List<DocxNode>> owners) {
    List<List<DocxNode>> levels = new ArrayList<>();
    for (List<DocxNode> level : owners) {
      List<DocxNode> properties = new ArrayList<>();
      level.forEach(owner -> properties.addAll(owner.child(kind).children()));
      levels.add(properties);
    }
    return new DocxFormat(levels);
  }

  DocxNode get(String name) {
    return get(name, property -> true);
  }

  /**
   * Returns the strongest property that has an attribute, since attributes are inherited singly.
   */
  DocxNode with(String name, String attribute) {
    return get(name, property -> !property.get(attribute).isEmpty());
  }

  DocxNode get(String name, Predicate<DocxNode> wanted) {
    DocxNode found = DocxNode.NONE;
    for (List<DocxNode> level : levels) {
      for (DocxNode property : level) {
        if (property.name.equals(name) && wanted.test(property)) {
          found = property;
        }
      }
    }
    return found;
  }

  double points(String name, String attribute) {
    return with(name, attribute).points(attribute);
  }

  /** Direct formatting decides. Otherwise two kinds of style that both set it cancel out. */
  boolean toggle(String name) {
    if (!get(name).exists()) {
      return false;
    }
    List<DocxNode> set =
        levels.stream().map(level -> new DocxFormat(List.of(level)).get(name)).toList();
    return (set.get(set.size() - 1).exists() || set.get(0).isOn())
        ? get(name).isOn()
        : set.stream().filter(DocxNode::isOn).count() % 2 == 1;
  }

  /** Word processors disagree on whether two hidden styles cancel out, so the text stays hidden. */
  boolean isHidden() {
    return toggle("vanish") || get("vanish").isOn();
  }

  /** Word ignores a highlight in a run's character style, the level before direct formatting. */
  DocxNode highlight() {
    return get("highlight", set -> !levels.get(levels.size() - 2).contains(set));
  }

  double fontSize() {
    boolean complex = (get("cs").isOn() || get("rtl").isOn()) && get("szCs").exists();
    return DocxNode.measure(get(complex ? "szCs" : "sz").value(), 2, 10);
  }

  /** Returns the height of a paragraph's lines, given the size of their letters. */
  double lineHeight(double size) {
    DocxNode spacing = with("spacing", "line");
    double line = Math.abs(spacing.points("line"));
    return switch (spacing.get("lineRule")) {
      case "exact" -> line > 0 ? line : size;
      case "atLeast" -> Math.max(line, size);
      default -> 1.1 * size * (line > 0 ? line / 12 : 1);
    };
  }

  /** Notes tracked changes, and remarks on any property that is not known. */
  void report(TextCollector text) {
    for (List<DocxNode> level : levels) {
      for (DocxNode property : level) {
        if (DocxVocabulary.REVISIONS.contains(property.name)) {
          text.note(DocumentText.Feature.TRACKED_CHANGES);
        } else if (!DocxVocabulary.isKnown(property)) {
          text.remark(Remarks.UNKNOWN_FORMAT);
        }
      }
    }
  }
}
