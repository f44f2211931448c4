package org.candour.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.RecordComponent;
import java.util.HashMap;
import java.util.Map;

/** Copies a large record with some components changed, so that a test shows only what it varies. */
public final class RecordCopy {
  private RecordCopy() {}

  public static <T extends Record> T with(T original, String name, Object value) {
    return with(original, Map.of(name, value));
  }

  /** A name such as {@code structure.posts} reaches into a component that is itself a record. */
  @SuppressWarnings("unchecked")
  public static <T extends Record> T with(T original, Map<String, Object> changes) {
    Map<String, Object> unused = new HashMap<>(changes);
    RecordComponent[] components = original.getClass().getRecordComponents();
    Class<?>[] types = new Class<?>[components.length];
    Object[] values = new Object[components.length];
    try {
      for (int at = 0; at < components.length; at++) {
        types[at] = components[at].getType();
        values[at] = components[at].getAccessor().invoke(original);
        for (String name : changes.keySet()) {
          String[] path = name.split("\\.", 2);
          if (path[0].equals(components[at].getName())) {
            Object value = unused.remove(name);
            values[at] = path.length == 1 ? value : with((Record) values[at], path[1], value);
          }
        }
      }
      assertThat(unused.keySet()).as("unknown components").isEmpty();
      return (T) original.getClass().getConstructor(types).newInstance(values);
    } catch (ReflectiveOperationException e) {
      throw new IllegalArgumentException(changes.keySet().toString(), e);
    }
  }
}
