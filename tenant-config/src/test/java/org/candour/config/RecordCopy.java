package org.candour.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.RecordComponent;

/** Copies a large record with one component changed, so that a test shows only what it varies. */
public final class RecordCopy {
  private RecordCopy() {}

  @SuppressWarnings("unchecked")
  public static <T extends Record> T with(T original, String name, Object value) {
    RecordComponent[] components = original.getClass().getRecordComponents();
    assertThat(components).extracting(RecordComponent::getName).contains(name);
    Class<?>[] types = new Class<?>[components.length];
    Object[] values = new Object[components.length];
    try {
      for (int at = 0; at < components.length; at++) {
        RecordComponent component = components[at];
        types[at] = component.getType();
        values[at] =
            component.getName().equals(name) ? value : component.getAccessor().invoke(original);
      }
      return (T) original.getClass().getConstructor(types).newInstance(values);
    } catch (ReflectiveOperationException e) {
      throw new IllegalArgumentException(name, e);
    }
  }
}
