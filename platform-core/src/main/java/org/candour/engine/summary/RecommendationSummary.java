package org.candour.engine.summary;

import java.time.LocalDate;
import java.util.Optional;

/**
 * A recommendation without its text.
 *
 * @param declined when the partnership answered that it does not accept it
 */
public record RecommendationSummary(String id, LocalDate made, Optional<LocalDate> declined) {
  Optional<RecommendationSummary> asAt(LocalDate day) {
    return made.isAfter(day)
        ? Optional.empty()
        : Optional.of(
            new RecommendationSummary(id, made, declined.filter(when -> !when.isAfter(day))));
  }
}
