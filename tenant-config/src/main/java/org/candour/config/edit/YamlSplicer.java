package org.candour.config.edit;

import java.util.List;
import java.util.Optional;
import org.snakeyaml.engine.v2.common.ScalarStyle;

/** Replaces the source text of one node, leaving every other byte unchanged. */
record YamlSplicer(YamlLayout layout, String yaml) {
  YamlSplicer(YamlLayout layout) {
    this(layout, layout.yaml());
  }

  /** Replaces the value at a path. */
  String set(String path, Object value) {
    YamlSpan part = layout.at(path);
    if (part.isText() && part.text().equals(value)) {
      return yaml;
    }
    if (part.isText() && value instanceof String text) {
      String space =
          part.from() == part.to() ? " " : ""; // A key with no value needs a space after its colon.
      String written = YamlValueWriter.scalar(text, part.flow(), preferredStyle(part));
      return replaceRange(part.from(), part.to(), space + written);
    }
    if (part.flow()) {
      return replaceRange(part.from(), part.to(), YamlValueWriter.flow(value));
    }
    Optional<YamlSpan.Key> key = part.key();
    if (key.isEmpty()) {
      String item = YamlValueWriter.block(value, column(part.from())).stripLeading();
      return replaceRange(part.from(), part.to(), item);
    }
    String below = YamlValueWriter.afterKey(value, column(key.get().from()) + 2);
    return replaceRange(key.get().to(), part.to(), ":" + below);
  }

  /**
   * Returns the author's preferred scalar style. Quotes that the old value required do not indicate
   * a preference.
   */
  private static ScalarStyle preferredStyle(YamlSpan part) {
    return YamlValueWriter.plain(part.text(), part.flow()) ? part.style() : ScalarStyle.PLAIN;
  }

  /** Appends an entry to a mapping or, without a key, an item to a list. */
  String add(String path, Optional<String> key, Object value) {
    YamlSpan into = layout.at(path);
    if (into.isText()) {
      throw new IllegalArgumentException(path + " is a single value. Make it a list first");
    }
    if (into.flow()) {
      return addToFlowCollection(into, key, value);
    }
    List<YamlSpan> parts = into.parts();
    YamlSpan last = parts.get(parts.size() - 1);
    int column = column(key.isEmpty() ? dash(parts.get(0).from()) : parts.get(0).start());
    String text =
        key.map(k -> YamlValueWriter.scalar(k, false, ScalarStyle.PLAIN))
            .map(k -> k + ":" + YamlValueWriter.afterKey(value, column + 2))
            .orElseGet(() -> "- " + YamlValueWriter.block(value, column + 2).stripLeading());
    int at = lineEnd(last.to());
    String broken = at == yaml.length() && !yaml.endsWith("\n") ? "\n" : "";
    String blank =
        parts.size() > 1 && separatedByBlankLine(parts.get(parts.size() - 2), last) ? "\n" : "";
    return replaceRange(at, at, broken + blank + " ".repeat(column) + text + "\n");
  }

  private String addToFlowCollection(YamlSpan into, Optional<String> key, Object value) {
    String name =
        key.map(k -> YamlValueWriter.scalar(k, true, ScalarStyle.PLAIN) + ": ").orElse("");
    String text = name + YamlValueWriter.flow(value);
    if (into.parts().isEmpty()) {
      String space = into.hasKeys() ? " " : "";
      return replaceRange(into.from() + 1, into.to() - 1, space + text + space);
    }
    int end = into.parts().get(into.parts().size() - 1).to();
    return replaceRange(end, end, ", " + text);
  }

  /** Removes the node at a path, with its key and the comments on its lines. */
  String remove(String path) {
    YamlSpan part = layout.at(path);
    YamlSpan in =
        layout
            .parent(part)
            .orElseThrow(
                () -> new IllegalArgumentException("the whole document cannot be removed"));
    int index = in.parts().indexOf(part);
    if (in.parts().size() == 1) {
      String nothing = in.hasKeys() ? "{}" : "[]";
      return in.flow() || in.key().isEmpty()
          ? replaceRange(in.from(), in.to(), nothing)
          : replaceRange(in.key().get().to(), in.to(), ": " + nothing);
    }
    if (in.flow()) {
      return index == 0
          ? replaceRange(part.start(), in.parts().get(1).start(), "")
          : replaceRange(in.parts().get(index - 1).to(), part.to(), "");
    }
    int from = lineStart(part.start());
    if (index == 0 && !yaml.substring(from, part.start()).isBlank()) {
      return replaceRange(
          part.start(), in.parts().get(1).start(), ""); // Keep the list item's dash.
    }
    if (index > 0 && separatedByBlankLine(in.parts().get(index - 1), part)) {
      from = blankAbove(from); // Keep only one of the surrounding blank lines.
    }
    return replaceRange(from, lineEnd(part.to()), "");
  }

  /** Replaces a range, using the document's own line endings. */
  private String replaceRange(int from, int to, String text) {
    String replacement = yaml.contains("\r\n") ? text.replace("\n", "\r\n") : text;
    return yaml.substring(0, from) + replacement + yaml.substring(to);
  }

  private int column(int at) {
    return yaml.codePointCount(lineStart(at), at);
  }

  /** Returns the offset of the dash before a list item. */
  private int dash(int item) {
    return yaml.substring(0, item).stripTrailing().length() - 1;
  }

  private int lineStart(int at) {
    return yaml.lastIndexOf('\n', at - 1) + 1;
  }

  /**
   * Returns the offset just past the line that contains {@code at}, including any trailing comment.
   */
  private int lineEnd(int at) {
    int end = yaml.indexOf('\n', at);
    return end < 0 ? yaml.length() : end + 1;
  }

  private int blankAbove(int line) {
    int above = line == 0 ? 0 : lineStart(line - 1);
    return yaml.substring(above, line).isBlank() ? above : line;
  }

  private boolean separatedByBlankLine(YamlSpan yamlSpan, YamlSpan next) {
    return yaml.substring(yamlSpan.to(), next.start()).matches("(?s).*\\n[ \\r]*\\n.*");
  }
}
