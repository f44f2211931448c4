package org.candour.config.edit;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.candour.config.tree.PolicyNode;
import org.candour.config.tree.PolicyPath;

/**
 * A change to one node of a document, which can be described, undone, or reapplied to a newer text.
 * A value is a string, or a list or map of values.
 *
 * <p>An edit replaces the span of its node, then parses the result to verify that nothing else
 * changed, so each one costs a parse.
 */
public sealed interface YamlEdit {
  /** Replaces an existing value. */
  record Put(String path, Object value) implements YamlEdit {
    public Put {
      value = sanitise(value);
    }

    @Override
    public String affectedPath() {
      return path;
    }
  }

  /** Appends an entry to a mapping or, without a key, an item to a list. */
  record Add(String path, Optional<String> key, Object value) implements YamlEdit {
    public Add {
      value = sanitise(value);
    }

    @Override
    public String affectedPath() {
      return key.map(name -> PolicyPath.of(path).child(name).text()).orElse(path + "[+]");
    }
  }

  /** Removes a node, with its key and the comments on its lines. */
  record Remove(String path) implements YamlEdit {
    /** Removing a list item shifts the later ones, so the edit affects the whole list. */
    @Override
    public String affectedPath() {
      return path.endsWith("]") ? path.substring(0, path.lastIndexOf('[')) : path;
    }
  }

  /** Returns the path of the node that the edit affects. */
  String affectedPath();

  /**
   * Applies the edit, then reparses the result to verify that only the target node changed.
   *
   * @throws IllegalArgumentException if the text is not a valid document, the path does not exist,
   *     or the node cannot be changed in isolation
   */
  default String applyTo(String yaml) {
    YamlLayout layout =
        YamlLayout.of(yaml)
            .orElseThrow(() -> new IllegalArgumentException("the text cannot be read"));
    YamlSplicer splice = new YamlSplicer(layout);
    String changed;
    if (this instanceof Put put) {
      changed = splice.set(put.path(), put.value());
    } else if (this instanceof Add add) {
      changed = splice.add(add.path(), add.key(), add.value());
    } else {
      changed = splice.remove(((Remove) this).path());
    }
    Optional<Object> actual = YamlLayout.valueOf(changed);
    if (!actual.map(Object::toString).equals(Optional.of(expected(layout).toString()))) {
      // Compared as strings, because key order matters too.
      throw new IllegalArgumentException(
          affectedPath() + " cannot be changed on its own. Edit it as text");
    }
    return changed;
  }

  /**
   * Normalises line endings (browsers send CRLF) and strips control characters and lone surrogates,
   * which pasted text may contain but a document cannot.
   */
  private static Object sanitise(Object value) {
    return PolicyNode.of(value)
        .mapTexts(
            text ->
                text.replace("\r\n", "\n")
                    .replace('\r', '\n')
                    .replaceAll("[\\p{Cc}\\p{Cs}&&[^\n\t]]", ""))
        .value();
  }

  private Object expected(YamlLayout layout) {
    if (this instanceof Put put) {
      return replaced(layout, layout.at(put.path()), Optional.of(put.value()));
    }
    if (this instanceof Add add) {
      YamlSpan into = layout.at(add.path());
      return replaced(
          layout, into, Optional.of(with(PolicyNode.of(into.value()), add.key(), add.value())));
    }
    return replaced(layout, layout.at(((Remove) this).path()), Optional.empty());
  }

  private static Object with(PolicyNode into, Optional<String> key, Object value) {
    if (into.isMapping()) {
      return into.put(key.orElseThrow(), value);
    }
    List<Object> items = new ArrayList<>(into.items());
    items.add(value);
    return items;
  }

  /**
   * Returns the value of the whole document with one node replaced, or removed if {@code value} is
   * empty.
   */
  private static Object replaced(YamlLayout layout, YamlSpan part, Optional<Object> value) {
    Optional<YamlSpan> parent = layout.parent(part);
    if (parent.isEmpty()) {
      return value.orElseThrow();
    }
    PolicyNode container = PolicyNode.of(parent.get().value());
    if (container.isMapping()) {
      String key = part.key().orElseThrow().name();
      value.ifPresentOrElse(
          replacement -> container.put(key, replacement), () -> container.remove(key));
      return replaced(layout, parent.get(), Optional.of(container));
    }
    List<Object> items = new ArrayList<>(container.items());
    int index = parent.get().parts().indexOf(part);
    value.ifPresentOrElse(replacement -> items.set(index, replacement), () -> items.remove(index));
    return replaced(layout, parent.get(), Optional.of(items));
  }
}
