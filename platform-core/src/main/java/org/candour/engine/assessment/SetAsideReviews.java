package org.candour.engine.assessment;

import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.candour.domain.journal.ReviewEvent.ReviewEndedEarly;
import org.candour.engine.validation.Journal;
import org.candour.engine.validation.KnownEntry;

/**
 * The reviews of a case that were replaced or opened by mistake.
 *
 * @param entries the entry that ended each, by review
 */
public record SetAsideReviews(Map<String, KnownEntry> entries) {

  /** A review resumes if the one that replaced it turns out to be a mistake. */
  public static SetAsideReviews in(Journal journal) {
    Map<String, KnownEntry> entries = new HashMap<>();
    journal
        .activeEntries(ReviewEndedEarly.class)
        .sorted(Comparator.comparing(entry -> event(entry).instead().isPresent()))
        .filter(entry -> event(entry).instead().filter(entries::containsKey).isEmpty())
        .forEachOrdered(entry -> entries.put(event(entry).review(), entry));
    return new SetAsideReviews(entries);
  }

  private static ReviewEndedEarly event(KnownEntry entry) {
    return (ReviewEndedEarly) entry.event();
  }

  public boolean isMistake(String review) {
    return entries.containsKey(review) && successor(review).isEmpty();
  }

  Optional<String> successor(String review) {
    return Optional.ofNullable(entries.get(review)).flatMap(entry -> event(entry).instead());
  }

  /** Returns the entries that replaced other reviews with this one, by the review that ended. */
  public Map<String, KnownEntry> replacedBy(String review) {
    Map<String, KnownEntry> replaced = new HashMap<>(entries);
    replaced.keySet().removeIf(other -> !successor(other).equals(Optional.of(review)));
    return replaced;
  }

  /** Returns the review that now does a review's work, which is usually itself. */
  public String carriedOnBy(String review) {
    return successor(review).map(this::carriedOnBy).orElse(review);
  }
}
