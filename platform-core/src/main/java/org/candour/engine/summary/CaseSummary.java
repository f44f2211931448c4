package org.candour.engine.summary;

import java.time.Instant;
import java.time.LocalDate;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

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
    Optional<Instant> expires,
    List<OpenDeadline> deadlines) {
  public CaseSummary {
    reviews = List.copyOf(reviews);
    declared = Map.copyOf(declared);
    deadlines = List.copyOf(deadlines);
  }

  public boolean hasExpired(Instant now) {
    return expires.filter(end -> !now.isBefore(end)).isPresent();
  }

  /** Whether nothing is outstanding, so that only a new entry can change what is counted. */
  public boolean isSettled() {
    return expires.isEmpty() && reviews.stream().allMatch(ReviewSummary::isSettled);
  }

  /**
   * Returns the last day that a figure can count it in; empty until it is settled.
   *
   * @param changed the day of the case's last change
   */
  public Optional<LocalDate> countedUntil(LocalDate changed) {
    return Stream.concat(
            Stream.of(changed), reviews.stream().flatMap(ReviewSummary::daysWithoutEntries))
        .max(Comparator.naturalOrder())
        .filter(day -> isSettled());
  }
}
