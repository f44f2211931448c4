package org.candour.application.common.command;

import java.lang.reflect.RecordComponent;
import org.candour.domain.storage.Stored;

/** Reads the serialised names of types and record components from {@link Stored}. */
public final class StoredNames {
  private StoredNames() {}

  /** Returns the stored name of an event, value, holding or command type. */
  public static String of(Class<?> type) {
    String name = requireStored(type).value();
    if (name.isEmpty()) {
      throw new IllegalStateException(type + " needs a name in its @Stored annotation");
    }
    return name;
  }

  /**
   * Returns the stored name of a record component, which the API also uses for an event's fields.
   */
  public static String of(RecordComponent component) {
    Stored stored = component.getAnnotation(Stored.class);
    return stored == null || stored.value().isEmpty() ? component.getName() : stored.value();
  }

  /**
   * Returns the stored name of a record component, given its Java name. Any other property fails,
   * so that a method named like a getter is never stored by accident.
   */
  public static String component(Class<?> type, String javaName) {
    requireStored(type);
    for (RecordComponent component : type.getRecordComponents()) {
      if (component.getName().equals(javaName)) {
        return of(component);
      }
    }
    throw new IllegalStateException(javaName + " is not a component of " + type);
  }

  private static Stored requireStored(Class<?> type) {
    Stored stored = type.getAnnotation(Stored.class);
    if (stored == null) {
      throw new IllegalStateException(type + " cannot be stored without a @Stored annotation");
    }
    return stored;
  }
}
