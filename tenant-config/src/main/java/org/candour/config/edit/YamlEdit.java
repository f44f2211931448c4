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
    if (YamlLayout.of(changed).filter(result -> isOnlyChange(layout, result)).isEmpty()) {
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

  private boolean isOnlyChange(YamlLayout before, YamlLayout after) {
    if (this instanceof Put put) {
      return matches(before.root(), after.root(), before.at(put.path()), put.value());
    }
    if (this instanceof Add add) {
      YamlSpan into = before.at(add.path());
      Object longer = with(PolicyNode.of(into.value()), add.key(), add.value());
      return matches(before.root(), after.root(), into, longer);
    }
    YamlSpan part = before.at(((Remove) this).path());
    YamlSpan parent = before.parent(part).orElseThrow();
    return matches(before.root(), after.root(), parent, without(parent, part));
  }

  private static Object with(PolicyNode into, Optional<String> key, Object value) {
    if (into.isMapping()) {
      return into.put(key.orElseThrow(), value);
    }
    List<Object> items = new ArrayList<>(into.items());
    items.add(value);
    return items;
  }

  private static Object without(YamlSpan parent, YamlSpan part) {
    PolicyNode container = PolicyNode.of(parent.value());
    if (container.isMapping()) {
      return container.remove(part.key().orElseThrow().name());
    }
    List<Object> items = new ArrayList<>(container.items());
    items.remove(parent.parts().indexOf(part));
    return items;
  }

  /** Returns whether a node is as it was, except that the target has the expected value. */
  private static boolean matches(YamlSpan was, YamlSpan is, YamlSpan target, Object expected) {
    if (!was.path().equals(is.path())) {
      return false;
    }
    if (was.path().equals(target.path()) && was.from() == target.from()) {
      // Compared as strings, because key order matters too.
      return is.value().toString().equals(expected.toString());
    }
    boolean same =
        was.kind() == is.kind()
            && was.text().equals(is.text())
            && was.parts().size() == is.parts().size();
    for (int i = 0; same && i < was.parts().size(); i++) {
      same = matches(was.parts().get(i), is.parts().get(i), target, expected);
    }
    return same;
  }
}
