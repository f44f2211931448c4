package org.candour.config.yaml;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import org.candour.config.error.ErrorCollector;
import org.candour.config.error.FrameworkError.Kind;
import org.candour.config.error.SourceLocation;
import org.snakeyaml.engine.v2.events.AliasEvent;
import org.snakeyaml.engine.v2.events.CollectionEndEvent;
import org.snakeyaml.engine.v2.events.CollectionStartEvent;
import org.snakeyaml.engine.v2.events.DocumentStartEvent;
import org.snakeyaml.engine.v2.events.Event;
import org.snakeyaml.engine.v2.events.MappingStartEvent;
import org.snakeyaml.engine.v2.events.NodeEvent;
import org.snakeyaml.engine.v2.events.ScalarEvent;
import org.snakeyaml.engine.v2.exceptions.Mark;

/**
 * Builds the node tree from YAML parser events. Iterative, so deep nesting cannot overflow the
 * stack.
 */
final class YamlTreeBuilder {
  /** The maximum nesting depth. */
  static final int MAX_DEPTH = 32;

  /** The maximum number of children of one list or mapping. */
  static final int MAX_CHILDREN = 500;

  /** The maximum length of a key. */
  static final int MAX_KEY_LENGTH = 100;

  /** The maximum number of nodes in a document. Each stores its path, which costs memory. */
  static final int MAX_NODES = 50_000;

  /** Matches a comment that was probably meant as text, because no space follows its {@code #}. */
  private static final Pattern CUT = Pattern.compile("\\s+#[^\\s#].*");

  private final ErrorCollector errors;
  private final LineIndex lines;
  private final UnaryOperator<String> retained;
  private final Deque<CollectionNodeBuilder> open = new ArrayDeque<>();
  private Optional<YamlNode> root = Optional.empty();
  private int documents;
  private int parts;

  /**
   * Whether the previous key was really the rest of a text split by a comma, so that its value must
   * be skipped.
   */
  private boolean cut;

  /**
   * Creates a builder whose tree holds, for each key and text, the equal string that {@code
   * retained} gives.
   */
  YamlTreeBuilder(ErrorCollector errors, LineIndex lines, UnaryOperator<String> retained) {
    this.retained = retained;
    this.errors = errors;
    this.lines = lines;
  }

  Optional<YamlTree> build(Iterable<Event> events, Consumer<Event> listener) {
    for (Event event : events) {
      listener.accept(event);
      if (!handle(event)) {
        return Optional.empty();
      }
    }
    return toTree();
  }

  /** Handles one event; returns false if parsing must stop. */
  private boolean handle(Event event) {
    if (event instanceof DocumentStartEvent) {
      documents++;
      return documents == 1 || stop(event, Kind.SEVERAL_DOCUMENTS);
    }
    if (event instanceof CollectionEndEvent) {
      add(open.pop().build());
      return true;
    }
    return !(event instanceof NodeEvent node) || handle(node);
  }

  private boolean handle(NodeEvent event) {
    if (++parts > MAX_NODES) {
      return stop(event, Kind.TOO_MANY_IN_ALL, Integer.toString(MAX_NODES));
    }
    if (!open.isEmpty() && open.element().isFull(MAX_CHILDREN)) {
      return stop(event, Kind.TOO_MANY, Integer.toString(MAX_CHILDREN));
    }
    if (event instanceof AliasEvent) {
      return stop(event, Kind.ALIAS);
    }
    if (event instanceof ScalarEvent scalar) {
      scalar.getTag().ifPresent(tag -> errors.add(here(event), Kind.TAG, tag));
      if (cut || cutByComma(scalar)) {
        cut = !cut;
        return true;
      }
      if (keyExpected() && scalar.getValue().length() > MAX_KEY_LENGTH) {
        return stop(event, Kind.KEY_TOO_LONG, Integer.toString(MAX_KEY_LENGTH));
      }
      text(scalar);
      return true;
    }
    return !(event instanceof CollectionStartEvent start) || handle(start);
  }

  private boolean handle(CollectionStartEvent start) {
    start.getTag().ifPresent(tag -> errors.add(here(start), Kind.TAG, tag));
    if (open.size() >= MAX_DEPTH) {
      return stop(start, Kind.TOO_DEEP, Integer.toString(MAX_DEPTH));
    }
    SourceLocation own = here(start);
    if (keyExpected()) {
      return stop(start, Kind.KEY_NOT_TEXT);
    }
    SourceLocation location = open.isEmpty() ? own : open.element().placeFor(own);
    open.push(
        start instanceof MappingStartEvent
            ? new CollectionNodeBuilder.OfKeys(location, start.isFlow())
            : new CollectionNodeBuilder.OfItems(location));
    return true;
  }

  private boolean keyExpected() {
    return open.peek() instanceof CollectionNodeBuilder.OfKeys keys && keys.awaitsKey();
  }

  /**
   * Detects a text split by a comma in a flow mapping, where the remainder looks like a key with no
   * colon.
   */
  private boolean cutByComma(ScalarEvent scalar) {
    if (!(open.peek() instanceof CollectionNodeBuilder.OfKeys keys && keys.flow && keys.awaitsKey())
        || !scalar.isPlain()
        || lines.nextNonBlank(end(scalar)) == ':') {
      return false;
    }
    errors.add(here(scalar), Kind.CUT_BY_COMMA, scalar.getValue());
    return true;
  }

  private void text(ScalarEvent scalar) {
    SourceLocation own = here(scalar);
    String rest =
        scalar.isPlain() && lines.nextNonBlank(end(scalar)) == '#'
            ? lines.restOfLine(end(scalar))
            : "";
    if (!rest.isEmpty() && CUT.matcher(rest).matches()) {
      errors.add(own, Kind.CUT_BY_NOTE, scalar.getValue(), rest.strip());
    }
    if (scalar.getValue().indexOf('\uFFFD') >= 0) {
      errors.add(own, Kind.LOST_SIGN, scalar.getValue());
    }
    if (!isStorable(scalar.getValue())) {
      errors.add(own, Kind.BAD_SIGN);
    }
    if (open.peek() instanceof CollectionNodeBuilder.OfKeys keys && keys.awaitsKey()) {
      keys.key(retained.apply(scalar.getValue()), own)
          .ifPresent(
              first ->
                  errors.add(
                      keys.withPath(own, scalar.getValue()),
                      Kind.KEY_TWICE,
                      scalar.getValue(),
                      Integer.toString(first.line())));
    } else {
      SourceLocation location = open.isEmpty() ? own : open.element().withPath(own);
      add(new YamlNode.Text(location, retained.apply(scalar.getValue())));
    }
  }

  private static boolean isStorable(String text) {
    for (int i = 0; i < text.length(); i++) {
      char character = text.charAt(i);
      if (character < ' ' || character > '~') {
        return text.codePoints().allMatch(YamlTreeBuilder::isStorable);
      }
    }
    return true;
  }

  /**
   * Rejects lone surrogates and control characters, which quoted escapes allow but which cannot be
   * stored.
   */
  private static boolean isStorable(int codePoint) {
    return codePoint == '\n'
        || codePoint == '\t'
        || !(Character.isISOControl(codePoint)
            || Character.getType(codePoint) == Character.SURROGATE);
  }

  private void add(YamlNode node) {
    if (open.isEmpty()) {
      root = Optional.of(node);
    } else {
      open.element().add(node);
    }
  }

  private boolean stop(Event event, Kind kind, String... arguments) {
    errors.add(here(event), kind, arguments);
    return false;
  }

  private Optional<YamlTree> toTree() {
    if (root.isEmpty() || (root.get() instanceof YamlNode.Text text && text.text().isBlank())) {
      errors.add(new SourceLocation("", 1, 1), Kind.EMPTY);
    } else if (root.get() instanceof YamlNode.Keys keys) {
      return Optional.of(new YamlTree(keys));
    } else {
      errors.add(root.get().location(), Kind.WRONG_SHAPE, root.get().shape(), "a set of keys");
    }
    return Optional.empty();
  }

  private static SourceLocation here(Event event) {
    return location(event.getStartMark());
  }

  private static SourceLocation end(Event event) {
    return location(event.getEndMark());
  }

  static SourceLocation location(Optional<Mark> mark) {
    return mark.map(m -> new SourceLocation("", m.getLine() + 1, m.getColumn() + 1))
        .orElse(new SourceLocation("", 1, 1));
  }
}
