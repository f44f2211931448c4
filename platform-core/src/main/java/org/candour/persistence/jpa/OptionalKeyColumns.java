package org.candour.persistence.jpa;

import java.util.Optional;

/** Maps optional values in key columns, which cannot be null and use the empty string instead. */
public final class OptionalKeyColumns {
  private OptionalKeyColumns() {}

  public static Optional<String> review(String column) {
    return column.isEmpty() ? Optional.empty() : Optional.of(column);
  }
}
