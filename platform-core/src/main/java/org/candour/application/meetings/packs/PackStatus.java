package org.candour.application.meetings.packs;

import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * How far a meeting's papers have got.
 *
 * @param packs the number of packs that are finished or sent, counting late papers
 * @param sent when the latest of them was sent; empty if it has not been
 * @param readable whether the latest of them has been built
 * @param firstWith the number of the first pack with papers for each case, by its id
 * @param firstSent when the first of them was sent; empty if it has not been
 * @param lateWaiting whether the viewer has late papers to send
 */
public record PackStatus(
    int packs,
    Optional<Instant> sent,
    boolean readable,
    Map<String, Integer> firstWith,
    Optional<Instant> firstSent,
    boolean lateWaiting) {
  public static final PackStatus NONE =
      new PackStatus(0, Optional.empty(), false, Map.of(), Optional.empty(), false);

  static PackStatus of(List<PackRow> rows) {
    Map<String, Integer> firstWith = new HashMap<>();
    for (PackRow row : rows) {
      row.keys()
          .flatMap(key -> PackedPart.caseOf(key).stream())
          .forEach(caseId -> firstWith.putIfAbsent(caseId, row.number()));
    }
    return rows.stream()
        .filter(row -> row.layout().isPresent() || row.sent().isPresent())
        .reduce((earlier, later) -> later)
        .map(
            latest ->
                new PackStatus(
                    latest.number(),
                    latest.sent(),
                    latest.layout().isPresent(),
                    Map.copyOf(firstWith),
                    rows.get(0).sent(),
                    false))
        .orElse(NONE);
  }

  PackStatus withLateWaiting() {
    return new PackStatus(packs, sent, readable, firstWith, firstSent, true);
  }
}
