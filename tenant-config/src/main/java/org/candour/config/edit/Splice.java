package org.candour.config.edit;

import java.util.List;
import java.util.Optional;
import org.snakeyaml.engine.v2.common.ScalarStyle;

/** Replaces the source text of one node, leaving every other byte unchanged. */
record Splice(Layout layout, String yaml) {
  Splice(Layout layout) {
    this(layout, layout.yaml());
  }

  /** Replaces the value at a path. */
  String set(String path, Object value) {
    Span part = layout.at(path);
    if (part.isText() && part.text().equals(value)) {
      return yaml;
    }
    if (part.isText() && value instanceof String text) {
      String space =
          part.from() == part.to() ? " " : ""; // A key with no value needs a space after its colon.
      String written = Notation.scalar(text, part.flow(), habit(part));
      return put(part.from(), part.to(), space + written);
    }
    if (part.flow()) {
      return put(part.from(), part.to(), Notation.flow(value));
    }
    Optional<Span.Key> key = part.key();
    if (key.isEmpty()) {
      String item = Notation.block(value, column(part.from())).stripLeading();
      return put(part.from(), part.to(), item);
    }
    String below = Notation.below(value, column(key.get().from()) + 2);
    return put(key.get().to(), part.to(), ":" + below);
  }

  /**
   * Returns the author's preferred scalar style. Quotes that the old value required do not indicate
   * a preference.
   */
  private static ScalarStyle habit(Span part) {
    return Notation.plain(part.text(), part.flow()) ? part.style() : ScalarStyle.PLAIN;
  }

  /** Appends an entry to a mapping or, without a key, an item to a list. */
  String add(String path, Optional<String> key, Object value) {
    Span into = layout.at(path);
    if (into.isText()) {
      throw new IllegalArgumentException(path + " is one text: set it to a list first");
    }
    if (into.flow()) {
      return addWithin(into, key, value);
    }
    List<Span> parts = into.parts();
    Span last = parts.get(parts.size() - 1);
    int column = column(key.isEmpty() ? dash(parts.get(0).from()) : parts.get(0).start());
    String text =
        key.map(k -> Notation.scalar(k, false, ScalarStyle.PLAIN))
            .map(k -> k + ":" + Notation.below(value, column + 2))
            .orElseGet(() -> "- " + Notation.block(value, column + 2).stripLeading());
    int at = lineEnd(last.to());
    String broken = at == yaml.length() && !yaml.endsWith("\n") ? "\n" : "";
    String blank = parts.size() > 1 && apart(parts.get(parts.size() - 2), last) ? "\n" : "";
    return put(at, at, broken + blank + " ".repeat(column) + text + "\n");
  }

  private String addWithin(Span into, Optional<String> key, Object value) {
    String name = key.map(k -> Notation.scalar(k, true, ScalarStyle.PLAIN) + ": ").orElse("");
    String text = name + Notation.flow(value);
    if (into.parts().isEmpty()) {
      String space = into.hasKeys() ? " " : "";
      return put(into.from() + 1, into.to() - 1, space + text + space);
    }
    int end = into.parts().get(into.parts().size() - 1).to();
    return put(end, end, ", " + text);
  }

  /** Removes the node at a path, with its key and the comments on its lines. */
  String remove(String path) {
    Span part = layout.at(path);
    Span in =
        layout
            .above(part)
            .orElseThrow(() -> new IllegalArgumentException("the whole cannot be taken out"));
    int index = in.parts().indexOf(part);
    if (in.parts().size() == 1) {
      String nothing = in.hasKeys() ? "{}" : "[]";
      return in.flow() || in.key().isEmpty()
          ? put(in.from(), in.to(), nothing)
          : put(in.key().get().to(), in.to(), ": " + nothing);
    }
    if (in.flow()) {
      return index == 0
          ? put(part.start(), in.parts().get(1).start(), "")
          : put(in.parts().get(index - 1).to(), part.to(), "");
    }
    int from = lineStart(part.start());
    if (index == 0 && !yaml.substring(from, part.start()).isBlank()) {
      return put(part.start(), in.parts().get(1).start(), ""); // Keep the list item's dash.
    }
    if (index > 0 && apart(in.parts().get(index - 1), part)) {
      from = blankAbove(from); // Keep only one of the surrounding blank lines.
    }
    return put(from, lineEnd(part.to()), "");
  }

  /** Replaces a range, using the document's own line endings. */
  private String put(int from, int to, String text) {
    String mine = yaml.contains("\r\n") ? text.replace("\n", "\r\n") : text;
    return yaml.substring(0, from) + mine + yaml.substring(to);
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

  private boolean apart(Span one, Span next) {
    return yaml.substring(one.to(), next.start()).matches("(?s).*\\n[ \\r]*\\n.*");
  }
}
