package org.candour.persistence.jpa;

import java.io.Serializable;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * The base of JPA composite keys, which all start with the partnership. JPA needs one class per key
 * shape.
 */
public abstract class CompositeKey implements Serializable {
  private static final long serialVersionUID = 1L;

  /** Returns the values of the key's fields. */
  private Object[] parts() {
    List<Object> parts = new ArrayList<>();
    try {
      for (Field field : getClass().getDeclaredFields()) {
        if (!Modifier.isStatic(field.getModifiers())) {
          parts.add(field.get(this));
        }
      }
    } catch (IllegalAccessException e) {
      throw new IllegalStateException("The fields of a key must not be private", e);
    }
    return parts.toArray();
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof CompositeKey key
        && getClass() == key.getClass()
        && Arrays.deepEquals(parts(), key.parts());
  }

  @Override
  public int hashCode() {
    return Arrays.deepHashCode(parts());
  }
}
