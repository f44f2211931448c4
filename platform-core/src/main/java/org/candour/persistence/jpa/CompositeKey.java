package org.candour.persistence.jpa;

import java.io.Serializable;
import java.util.List;

/**
 * The base of JPA composite keys, which all start with the partnership. JPA needs one class per key
 * shape.
 */
public abstract class CompositeKey implements Serializable {
  private static final long serialVersionUID = 1L;

  /** Returns every field of the key, each as a value that is compared by its content. */
  abstract List<Object> parts();

  @Override
  public boolean equals(Object other) {
    return other instanceof CompositeKey key
        && getClass() == key.getClass()
        && parts().equals(key.parts());
  }

  @Override
  public int hashCode() {
    return parts().hashCode();
  }
}
