package org.candour.engine.assessment;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.domain.journal.ReviewEvent.ReviewContinued;
import org.candour.engine.validation.Journal;

/**
 * The reviews of a case that continue an earlier review's referral.
 *
 * @param links the event that joined each, by the later review
 */
public record ReviewChain(Map<String, ReviewContinued> links) {

  public static ReviewChain in(Journal journal) {
    Map<String, ReviewContinued> links = new HashMap<>();
    journal.active(ReviewContinued.class).forEach(link -> links.put(link.review(), link));
    return new ReviewChain(links);
  }

  /** Returns the link by which a review was opened already decided. */
  public Optional<ReviewContinued> decided(String review) {
    return Optional.ofNullable(links.get(review)).filter(link -> link.decidedAs().isPresent());
  }

  /** Returns the reviews that one continues, nearest first. */
  public Stream<String> before(String review) {
    return Stream.ofNullable(links.get(review))
        .flatMap(link -> Stream.concat(Stream.of(link.from()), before(link.from())));
  }

  /** Returns the reviews whose decision led to one, nearest first. */
  public Stream<String> decidedIn(String review) {
    return decided(review).stream()
        .flatMap(link -> Stream.concat(Stream.of(link.from()), decidedIn(link.from())));
  }

  /** Returns the review that the referral opened, which is usually the same one. */
  public String first(String review) {
    return before(review).reduce(review, (later, earlier) -> earlier);
  }
}
