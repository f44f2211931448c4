package org.candour.application.reporting.late;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;

/**
 * Everything that is behind on a day, whatever its year or stage.
 *
 * @param droppedSince the first day from which dropped work is listed; empty if all of it is
 */
public record LateList(LocalDate day, Optional<LocalDate> droppedSince, List<LateItem> items) {

  public LateList {
    items = items.stream().sorted(LateItem.ORDER).toList();
  }

  public LateCounts counts() {
    return LateCounts.of(items);
  }

  public List<LateItem> ofKind(LateItem.Kind kind) {
    return items.stream().filter(item -> item.kind() == kind).toList();
  }
}
