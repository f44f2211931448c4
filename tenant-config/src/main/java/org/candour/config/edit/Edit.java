package org.candour.config.edit;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A change to one node of a document, which can be described, undone, or reapplied to a newer text.
 * A value is a string, or a list or map of values.
 */
public sealed interface Edit {
  /** Replaces an existing value. */
  record Put(String path, Object value) implements Edit {
    public Put {
      value = kept(value);
    }

    @Override
    public String where() {
      return path;
    }
  }

  /** Appends an entry to a mapping or, without a key, an item to a list. */
  record Add(String path, Optional<String> key, Object value) implements Edit {
    public Add {
      value = kept(value);
    }

    @Override
    public String where() {
      return key.map(name -> path.isEmpty() ? name : path + "." + name).orElse(path + "[+]");
    }
  }

  /** Removes a node, with its key and the comments on its lines. */
  record Remove(String path) implements Edit {
    /** Removing a list item shifts the later ones, so the edit affects the whole list. */
    @Override
    public String where() {
      return path.endsWith("]") ? path.substring(0, path.lastIndexOf('[')) : path;
    }
  }

  /** Returns the path of the node that the edit affects. */
  String where();

  /**
   * Applies the edit, then reparses the result to verify that only the target node changed.
   *
   * @throws IllegalArgumentException if the text is not a valid document, the path does not exist,
   *     or the node cannot be changed in isolation
   */
  default String on(String yaml) {
    Layout layout =
        Layout.of(yaml).orElseThrow(() -> new IllegalArgumentException("the text cannot be read"));
    Splice splice = new Splice(layout);
    String changed;
    if (this instanceof Put put) {
      changed = splice.set(put.path(), put.value());
    } else if (this instanceof Add add) {
      changed = splice.add(add.path(), add.key(), add.value());
    } else {
      changed = splice.remove(((Remove) this).path());
    }
    Optional<Object> is = Layout.valueOf(changed);
    if (!is.map(Object::toString).equals(Optional.of(expected(layout).toString()))) {
      // Compared as strings, because key order matters too.
      throw new IllegalArgumentException(where() + " cannot be changed alone: change it as text");
    }
    return changed;
  }

  /**
   * Normalises line endings (browsers send CRLF) and strips control characters and lone surrogates,
   * which pasted text may contain but a document cannot.
   */
  private static Object kept(Object value) {
    if (value instanceof String text) {
      return text.replace("\r\n", "\n")
          .replace('\r', '\n')
          .replaceAll("[\\p{Cc}\\p{Cs}&&[^\n\t]]", "");
    }
    if (value instanceof List<?> list) {
      return list.stream().map(Edit::kept).toList();
    }
    Map<Object, Object> keys = new LinkedHashMap<>();
    ((Map<?, ?>) value).forEach((key, its) -> keys.put(key, kept(its)));
    return keys;
  }

  private Object expected(Layout layout) {
    if (this instanceof Put put) {
      return replaced(layout, layout.at(put.path()), Optional.of(put.value()));
    }
    if (this instanceof Add add) {
      Span into = layout.at(add.path());
      return replaced(layout, into, Optional.of(with(into.value(), add.key(), add.value())));
    }
    return replaced(layout, layout.at(((Remove) this).path()), Optional.empty());
  }

  private static Object with(Object into, Optional<String> key, Object value) {
    if (into instanceof Map<?, ?> map) {
      Map<Object, Object> keys = new LinkedHashMap<>(map);
      keys.put(key.orElseThrow(), value);
      return keys;
    }
    List<Object> items = new ArrayList<>((List<?>) into);
    items.add(value);
    return items;
  }

  /**
   * Returns the value of the whole document with one node replaced, or removed if {@code value} is
   * empty.
   */
  private static Object replaced(Layout layout, Span part, Optional<Object> value) {
    Optional<Span> above = layout.above(part);
    if (above.isEmpty()) {
      return value.orElseThrow();
    }
    Object holds = above.get().value();
    if (holds instanceof Map<?, ?> map) {
      Map<Object, Object> keys = new LinkedHashMap<>(map);
      String key = part.key().orElseThrow().name();
      value.ifPresentOrElse(its -> keys.put(key, its), () -> keys.remove(key));
      return replaced(layout, above.get(), Optional.of(keys));
    }
    List<Object> items = new ArrayList<>((List<?>) holds);
    int index = above.get().parts().indexOf(part);
    value.ifPresentOrElse(its -> items.set(index, its), () -> items.remove(index));
    return replaced(layout, above.get(), Optional.of(items));
  }
}
