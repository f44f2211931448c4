package org.candour.application.meetings.packs;

import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * How far a meeting's papers have got.
 *
 * @param packs the number of packs that are finished or sent, counting late papers
 * @param sent when the latest of them was sent; empty if it has not been
 * @param readable whether the latest of them has been built
 */
public record PackStatus(int packs, Optional<Instant> sent, boolean readable) {
  public static final PackStatus NONE = new PackStatus(0, Optional.empty(), false);

  static PackStatus of(List<PackRow> rows) {
    return rows.stream()
        .filter(row -> row.layout().isPresent() || row.sent().isPresent())
        .reduce((earlier, later) -> later)
        .map(latest -> new PackStatus(latest.number(), latest.sent(), latest.layout().isPresent()))
        .orElse(NONE);
  }
}
