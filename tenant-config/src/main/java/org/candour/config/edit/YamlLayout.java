package org.candour.config.edit;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.config.tree.PolicyNode;
import org.candour.config.tree.PolicyPath;
import org.candour.config.yaml.BoundedYamlParser;
import org.candour.config.yaml.TextCache;
import org.candour.config.yaml.YamlTree;
import org.snakeyaml.engine.v2.common.ScalarStyle;
import org.snakeyaml.engine.v2.events.CollectionEndEvent;
import org.snakeyaml.engine.v2.events.CollectionStartEvent;
import org.snakeyaml.engine.v2.events.Event;
import org.snakeyaml.engine.v2.events.MappingStartEvent;
import org.snakeyaml.engine.v2.events.NodeEvent;
import org.snakeyaml.engine.v2.events.ScalarEvent;
import org.snakeyaml.engine.v2.exceptions.Mark;

/** An index of a YAML document that maps the path of each node to its span in the source text. */
public final class YamlLayout {
  private final String yaml;
  private final int[] offsets;
  private final Map<String, YamlSpan> all = new LinkedHashMap<>();
  private final Map<String, YamlSpan> above = new LinkedHashMap<>();
  private final YamlSpan root;
  private final List<String> paths;

  private record Indexed(Optional<YamlLayout> layout, long estimatedBytes)
      implements TextCache.Value {}

  private YamlLayout(String yaml, Iterator<Event> events) {
    this.yaml = yaml;
    this.offsets = offsets(yaml);
    this.root = part(next(events), "", Optional.empty(), false, events);
    index(root);
    this.paths = List.copyOf(all.keySet());
  }

  /**
   * Indexes a document; empty if it is invalid YAML or outside the subset that frameworks allow.
   */
  public static Optional<YamlLayout> of(String yaml) {
    return TextCache.SHARED.get(Indexed.class, yaml, () -> parse(yaml)).layout();
  }

  private static Indexed parse(String yaml) {
    List<Event> events = new ArrayList<>();
    Optional<YamlTree> tree = BoundedYamlParser.parseWithEvents(yaml, events::add);
    // The spans take about as much room as the tree's nodes.
    long bytes =
        tree.map(YamlTree::estimatedBytes).orElse(0L) + (long) Integer.BYTES * yaml.length();
    return new Indexed(tree.map(valid -> new YamlLayout(yaml, events.iterator())), bytes);
  }

  /** Returns a document's value; empty if the document is invalid. */
  static Optional<Object> valueOf(String yaml) {
    return of(yaml).map(layout -> layout.root.value());
  }

  /** Returns a copy of a whole document, which is missing if the document is invalid. */
  public static PolicyNode rootOf(String yaml) {
    return PolicyNode.of(valueOf(yaml).orElse(null));
  }

  public boolean has(String path) {
    return all.containsKey(path);
  }

  /** Returns the value at a path: a string, or a list or map of values. */
  public Optional<Object> value(String path) {
    return Optional.ofNullable(all.get(path)).map(YamlSpan::value);
  }

  /** Returns a copy of the node at a path, which may be missing. */
  public PolicyNode node(PolicyPath path) {
    return PolicyNode.of(path, value(path.text()).orElse(null));
  }

  public PolicyNode node(String path) {
    return node(PolicyPath.of(path));
  }

  /** Returns the edit that sets a key, whether or not its section has it yet. */
  public YamlEdit editToSet(PolicyPath path, Object value) {
    return has(path.text())
        ? new YamlEdit.Put(path.text(), value)
        : new YamlEdit.Add(path.parent().text(), Optional.of(path.key()), value);
  }

  /** Returns the source text of a node, including its key. */
  public Optional<String> text(String path) {
    return Optional.ofNullable(all.get(path))
        .map(yamlSpan -> yaml.substring(yamlSpan.start(), yamlSpan.to()));
  }

  /** Returns the document with the source text of a node, including its key, replaced. */
  public String with(String path, String lines) {
    YamlSpan part = at(path);
    return yaml.substring(0, part.start()) + lines + yaml.substring(part.to());
  }

  /** Returns the document with a node's key renamed. */
  public String withKeyRenamed(String path, String name) {
    YamlSpan.Key key = at(path).key().orElseThrow();
    return yaml.substring(0, key.from()) + name + yaml.substring(key.to());
  }

  /** Returns the smallest node that contains everything that differs in another document. */
  public PolicyPath difference(YamlLayout other) {
    YamlSpan own = root;
    YamlSpan theirs = other.root;
    while (own.parts().size() == theirs.parts().size()) {
      List<YamlSpan> differing =
          own.parts().stream()
              .filter(part -> !text(part.path()).equals(other.text(part.path())))
              .toList();
      if (differing.size() != 1 || !other.has(differing.get(0).path())) {
        break;
      }
      own = differing.get(0);
      theirs = other.at(own.path());
    }
    return PolicyPath.of(own.path());
  }

  /** Returns every path, in document order. */
  public List<String> paths() {
    return paths;
  }

  String yaml() {
    return yaml;
  }

  YamlSpan root() {
    return root;
  }

  YamlSpan at(String path) {
    return Optional.ofNullable(all.get(path))
        .orElseThrow(() -> new IllegalArgumentException("there is nothing at " + path));
  }

  Optional<YamlSpan> parent(YamlSpan part) {
    return Optional.ofNullable(above.get(part.path()));
  }

  private void index(YamlSpan part) {
    all.put(part.path(), part);
    for (YamlSpan yamlSpan : part.parts()) {
      above.put(yamlSpan.path(), part);
      index(yamlSpan);
    }
  }

  /** Returns the next node or collection-end event, skipping stream and document events. */
  private static Event next(Iterator<Event> events) {
    Event event = events.next();
    return event instanceof NodeEvent || event instanceof CollectionEndEvent ? event : next(events);
  }

  private YamlSpan part(
      Event event,
      String path,
      Optional<YamlSpan.Key> key,
      boolean within,
      Iterator<Event> events) {
    int from = offsetOf(event.getStartMark());
    int to = offsetOf(event.getEndMark());
    if (event instanceof CollectionStartEvent start) {
      return collection(start, path, key, events);
    }
    ScalarEvent text = (ScalarEvent) event;
    ScalarStyle style = text.getScalarStyle();
    boolean block = style == ScalarStyle.LITERAL || style == ScalarStyle.FOLDED;
    // The parser's end mark is after the line break.
    int end = block ? from + yaml.substring(from, to).stripTrailing().length() : to;
    return new YamlSpan(
        path, key, from, end, within, YamlSpan.Kind.TEXT, style, text.getValue(), List.of());
  }

  private YamlSpan collection(
      CollectionStartEvent start, String path, Optional<YamlSpan.Key> key, Iterator<Event> events) {
    boolean mapping = start instanceof MappingStartEvent;
    List<YamlSpan> parts = new ArrayList<>();
    Event event = next(events);
    while (!(event instanceof CollectionEndEvent)) {
      if (mapping) {
        String name = ((ScalarEvent) event).getValue();
        YamlSpan.Key keySpan =
            new YamlSpan.Key(name, offsetOf(event.getStartMark()), offsetOf(event.getEndMark()));
        String below = path.isEmpty() ? name : path + "." + name;
        parts.add(part(next(events), below, Optional.of(keySpan), start.isFlow(), events));
      } else {
        String below = path + "[" + parts.size() + "]";
        parts.add(part(event, below, Optional.empty(), start.isFlow(), events));
      }
      event = next(events);
    }
    int from = offsetOf(start.getStartMark());
    // A block ends at its last child, because the parser's end mark is after any trailing comments.
    int to =
        start.isFlow() || parts.isEmpty()
            ? offsetOf(event.getEndMark())
            : parts.get(parts.size() - 1).to();
    YamlSpan.Kind kind = mapping ? YamlSpan.Kind.KEYS : YamlSpan.Kind.ITEMS;
    return new YamlSpan(path, key, from, to, start.isFlow(), kind, ScalarStyle.PLAIN, "", parts);
  }

  private int offsetOf(Optional<Mark> mark) {
    int index = mark.orElseThrow().getIndex();
    return offsets.length == 0 ? Math.min(index, yaml.length()) : offsets[index];
  }

  /**
   * Maps the parser's code point indexes to string indexes. Otherwise an emoji would shift every
   * later offset. Empty if the indexes are the same, as they nearly always are.
   */
  private static int[] offsets(String yaml) {
    int codePoints = yaml.codePointCount(0, yaml.length());
    if (codePoints == yaml.length()) {
      return new int[0];
    }
    int[] offsets = new int[codePoints + 2];
    int n = 0;
    for (int at = 0; at < yaml.length(); at += Character.charCount(yaml.codePointAt(at))) {
      offsets[n++] = at;
    }
    offsets[n] = yaml.length();
    offsets[n + 1] = yaml.length();
    return offsets;
  }
}
