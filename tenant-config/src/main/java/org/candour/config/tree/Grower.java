package org.candour.config.tree;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.regex.Pattern;
import org.candour.config.defect.Defect.Kind;
import org.candour.config.defect.Defects;
import org.candour.config.defect.Place;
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
final class Grower {
  /** The maximum nesting depth. */
  static final int DEEPEST = 32;

  /** The maximum number of children of one list or mapping. */
  static final int WIDEST = 500;

  /** The maximum length of a key. */
  static final int LONGEST_KEY = 100;

  /** The maximum number of nodes in a document. Each stores its path, which costs memory. */
  static final int MOST_PARTS = 50_000;

  /** Matches a comment that was probably meant as text, because no space follows its {@code #}. */
  private static final Pattern CUT = Pattern.compile("\\s+#[^\\s#].*");

  private final Defects defects;
  private final Lines lines;
  private final Deque<Branch> open = new ArrayDeque<>();
  private Optional<Node> root = Optional.empty();
  private int documents;
  private int parts;

  /**
   * Whether the previous key was really the rest of a text split by a comma, so that its value must
   * be skipped.
   */
  private boolean cut;

  Grower(Defects defects, Lines lines) {
    this.defects = defects;
    this.lines = lines;
  }

  Optional<Tree> grow(Iterable<Event> events) {
    for (Event event : events) {
      if (!take(event)) {
        return Optional.empty();
      }
    }
    return rooted();
  }

  /** Handles one event; returns false if parsing must stop. */
  private boolean take(Event event) {
    if (event instanceof DocumentStartEvent) {
      documents++;
      return documents == 1 || stop(event, Kind.SEVERAL_DOCUMENTS);
    }
    if (event instanceof CollectionEndEvent) {
      add(open.pop().grown());
      return true;
    }
    return !(event instanceof NodeEvent node) || take(node);
  }

  private boolean take(NodeEvent event) {
    if (++parts > MOST_PARTS) {
      return stop(event, Kind.TOO_MANY_IN_ALL, Integer.toString(MOST_PARTS));
    }
    if (!open.isEmpty() && open.element().full(WIDEST)) {
      return stop(event, Kind.TOO_MANY, Integer.toString(WIDEST));
    }
    if (event instanceof AliasEvent) {
      return stop(event, Kind.ALIAS);
    }
    if (event instanceof ScalarEvent scalar) {
      scalar.getTag().ifPresent(tag -> defects.add(here(event), Kind.TAG, tag));
      if (cut || cutByComma(scalar)) {
        cut = !cut;
        return true;
      }
      if (keyExpected() && scalar.getValue().length() > LONGEST_KEY) {
        return stop(event, Kind.KEY_TOO_LONG, Integer.toString(LONGEST_KEY));
      }
      text(scalar);
      return true;
    }
    return !(event instanceof CollectionStartEvent start) || take(start);
  }

  private boolean take(CollectionStartEvent start) {
    start.getTag().ifPresent(tag -> defects.add(here(start), Kind.TAG, tag));
    if (open.size() >= DEEPEST) {
      return stop(start, Kind.TOO_DEEP, Integer.toString(DEEPEST));
    }
    Place own = here(start);
    if (keyExpected()) {
      return stop(start, Kind.KEY_NOT_TEXT);
    }
    Place place = open.isEmpty() ? own : open.element().placeFor(own);
    open.push(
        start instanceof MappingStartEvent
            ? new Branch.OfKeys(place, start.isFlow())
            : new Branch.OfItems(place));
    return true;
  }

  private boolean keyExpected() {
    return open.peek() instanceof Branch.OfKeys keys && keys.awaitsKey();
  }

  /**
   * Detects a text split by a comma in a flow mapping, where the remainder looks like a key with no
   * colon.
   */
  private boolean cutByComma(ScalarEvent scalar) {
    if (!(open.peek() instanceof Branch.OfKeys keys && keys.flow && keys.awaitsKey())
        || !scalar.isPlain()
        || lines.next(end(scalar)) == ':') {
      return false;
    }
    defects.add(here(scalar), Kind.CUT_BY_COMMA, scalar.getValue());
    return true;
  }

  private void text(ScalarEvent scalar) {
    Place own = here(scalar);
    String rest = scalar.isPlain() && lines.next(end(scalar)) == '#' ? lines.from(end(scalar)) : "";
    if (CUT.matcher(rest).matches()) {
      defects.add(own, Kind.CUT_BY_NOTE, scalar.getValue(), rest.strip());
    }
    if (scalar.getValue().indexOf('\uFFFD') >= 0) {
      defects.add(own, Kind.LOST_SIGN, scalar.getValue());
    }
    if (!scalar.getValue().codePoints().allMatch(Grower::keeps)) {
      defects.add(own, Kind.BAD_SIGN);
    }
    if (open.peek() instanceof Branch.OfKeys keys && keys.awaitsKey()) {
      keys.key(scalar.getValue(), own)
          .ifPresent(
              first ->
                  defects.add(
                      keys.pathed(own, scalar.getValue()),
                      Kind.KEY_TWICE,
                      scalar.getValue(),
                      Integer.toString(first.line())));
    } else {
      Place place = open.isEmpty() ? own : open.element().pathed(own);
      add(new Node.Text(place, scalar.getValue()));
    }
  }

  /**
   * Rejects lone surrogates and control characters, which quoted escapes allow but which cannot be
   * stored.
   */
  private static boolean keeps(int sign) {
    return sign == '\n'
        || sign == '\t'
        || !(Character.isISOControl(sign) || Character.getType(sign) == Character.SURROGATE);
  }

  private void add(Node node) {
    if (open.isEmpty()) {
      root = Optional.of(node);
    } else {
      open.element().add(node);
    }
  }

  private boolean stop(Event event, Kind kind, String... arguments) {
    defects.add(here(event), kind, arguments);
    return false;
  }

  private Optional<Tree> rooted() {
    if (root.isEmpty() || (root.get() instanceof Node.Text text && text.text().isBlank())) {
      defects.add(new Place("", 1, 1), Kind.EMPTY);
    } else if (root.get() instanceof Node.Keys keys) {
      return Optional.of(new Tree(keys));
    } else {
      defects.add(root.get().place(), Kind.WRONG_SHAPE, root.get().shape(), "a set of keys");
    }
    return Optional.empty();
  }

  private static Place here(Event event) {
    return place(event.getStartMark());
  }

  private static Place end(Event event) {
    return place(event.getEndMark());
  }

  private static Place place(Optional<Mark> mark) {
    return mark.map(m -> new Place("", m.getLine() + 1, m.getColumn() + 1))
        .orElse(new Place("", 1, 1));
  }
}
