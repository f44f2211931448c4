package org.candour.application.records.erasure;

import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.candour.domain.rule.Reason;

/**
 * Everything that can be erased in one scope. It quotes nothing but the names of files, and names
 * only people whom the caller may see, so the business unit can erase what it may not read.
 *
 * @param hold why none of it can be erased now
 */
public record StoredData(String title, List<Item> items, Optional<Reason> hold) {

  public StoredData {
    items = List.copyOf(items);
  }

  /** Creates the list of a record that is under no legal hold. */
  public StoredData(String title, List<Item> items) {
    this(title, items, Optional.empty());
  }

  /**
   * One answer, file or draft, or everything about one subject.
   *
   * @param sequence its journal entry; empty for a draft
   * @param detail who recorded it and when
   * @param hidden whether the caller cannot read it
   * @param includes the ids of the items that selecting this one selects; empty for a single item
   */
  public record Item(
      String id,
      Optional<Long> sequence,
      String label,
      String detail,
      boolean hidden,
      List<String> includes) {
    public Item {
      includes = List.copyOf(includes);
    }

    /** Creates a single item. */
    public Item(String id, Optional<Long> sequence, String label, String detail, boolean hidden) {
      this(id, sequence, label, detail, hidden, List.of());
    }
  }

  /** Whether every id is an item's. */
  public boolean hasAll(Collection<String> ids) {
    return items.stream().map(Item::id).collect(Collectors.toSet()).containsAll(ids);
  }

  /** Returns the items with these ids, and the items that they include. */
  public StoredData select(Set<String> ids) {
    Set<String> all = new HashSet<>(ids);
    items.stream()
        .filter(item -> ids.contains(item.id()))
        .forEach(item -> all.addAll(item.includes()));
    return filter(item -> all.contains(item.id()));
  }

  public StoredData filter(Predicate<Item> wanted) {
    return new StoredData(title, items.stream().filter(wanted).toList(), hold);
  }
}
