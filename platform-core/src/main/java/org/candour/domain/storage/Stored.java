package org.candour.domain.storage;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a record that is serialised into a journal entry or an idempotency hash. Serialising a
 * record without this annotation fails.
 *
 * <p>A stored name never changes. A component is stored under its Java name, so when you rename
 * one, annotate it with the old name. The API publishes an event and its components under the same
 * names.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.TYPE, ElementType.RECORD_COMPONENT})
public @interface Stored {
  /**
   * The stored name. Events, commands and other members of a sealed family need one; a record that
   * is only ever nested in another does not.
   */
  String value() default "";
}
