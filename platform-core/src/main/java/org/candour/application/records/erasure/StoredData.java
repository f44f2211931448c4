package org.candour.application.records.erasure;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Everything that can be erased in one scope. It describes each item and never contains its text,
 * so the business unit can erase what it may not read.
 */
public record StoredData(String title, List<Item> items) {
  public StoredData {
    items = List.copyOf(items);
  }

  /**
   * One answer, file or draft.
   *
   * @param sequence its journal entry; empty for a draft
   * @param detail who recorded it and when
   * @param hidden whether the caller cannot read it
   */
  public record Item(
      String id, Optional<Long> sequence, String label, String detail, boolean hidden) {}

  public StoredData filter(Predicate<Item> wanted) {
    return new StoredData(title, items.stream().filter(wanted).toList());
  }
}
