package org.candour.engine.summary;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The summaries of a case's reviews, with what is needed to tell who may open them.
 *
 * @param declared the ids of the declarations made, by person id
 * @param blind whether a blind step is outstanding, so that some full readers see less
 * @param expires when its next deadline passes, which can change a review without an entry
 */
public record CaseSummary(
    List<ReviewSummary> reviews,
    Map<String, Set<String>> declared,
    boolean blind,
    Optional<Instant> expires) {
  public CaseSummary {
    reviews = List.copyOf(reviews);
    declared = Map.copyOf(declared);
  }

  public boolean hasExpired(Instant now) {
    return expires.filter(end -> !now.isBefore(end)).isPresent();
  }
}
