package org.candour.application.meetings.packs;

import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * How far a meeting's papers have got.
 *
 * @param packs the number of finished packs, counting late papers
 * @param sent when the latest of them was sent; empty if it has not been
 */
public record PackStatus(int packs, Optional<Instant> sent) {
  public static final PackStatus NONE = new PackStatus(0, Optional.empty());

  static PackStatus of(List<PackRow> rows) {
    return rows.stream()
        .filter(row -> row.layout().isPresent())
        .reduce((earlier, later) -> later)
        .map(latest -> new PackStatus(latest.number(), latest.sent()))
        .orElse(NONE);
  }
}
