package org.candour.application.reporting.late;

import java.util.Optional;
import org.candour.application.common.store.CaseRow;

/**
 * Text for the list.
 *
 * @param fallback what is printed if the text may identify a person
 * @param from the case that it was written in
 * @param readsSource whether the reader can open the record that it comes from
 */
record Quote(String text, String fallback, Optional<CaseRow> from, boolean readsSource) {
  static final String PERSONAL = "Not quoted, because it may identify a person";
  static final Quote NONE = fixed("");

  /** For the words of the policy or the service, and for what has been published. */
  static Quote fixed(String text) {
    return new Quote(text, text, Optional.empty(), true);
  }

  Quote orElse(String other) {
    return new Quote(text, other, from, readsSource);
  }

  boolean needsCheck() {
    return !text.equals(fallback);
  }
}
