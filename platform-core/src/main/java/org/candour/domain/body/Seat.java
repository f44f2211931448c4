package org.candour.domain.body;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.candour.domain.criteria.Answer;
import org.candour.domain.criteria.Criterion;
import org.candour.domain.criteria.Facts;
import org.candour.domain.criteria.Finding;
import org.candour.domain.rule.Rule;

/**
 * A seat on a body.
 *
 * @param agency the agency that owns the seat; only its people may fill it
 * @param posts the posts that carry the seat, any one of which suffices; empty if the seat is
 *     filled by nomination
 * @param places how many people may fill the seat at once
 * @param onlyWhen if present, the seat exists only for cases that meet this criterion
 * @param counts whether the seat counts towards the quorum
 * @param votes whether the seat carries a vote
 * @param deputyNamed whether a deputy must be named for the seat
 * @param rule the seat's own rule, if any
 */
public record Seat(
    String id,
    String name,
    Optional<String> agency,
    List<String> posts,
    int places,
    Optional<Criterion> onlyWhen,
    Set<String> tags,
    boolean deputyAllowed,
    boolean counts,
    boolean votes,
    boolean deputyNamed,
    Eligibility eligibility,
    Optional<Rule> rule) {
  public Seat {
    posts = List.copyOf(posts);
    tags = Set.copyOf(tags);
    if (places < 1) {
      throw new IllegalArgumentException("a seat has at least one place");
    }
  }

  /** Evaluates the seat's condition for a case. Empty if the seat is unconditional. */
  public Optional<Finding> condition(Facts facts) {
    return onlyWhen.map(criterion -> criterion.evaluate(facts));
  }

  /** Returns whether the seat exists for a case. An unconditional seat always does. */
  public Answer exists(Facts facts) {
    return condition(facts).map(Finding::answer).orElse(Answer.YES);
  }

  /** Returns the snapshot of the seat that is stored with an attendance record. */
  public SeatTerms terms() {
    return new SeatTerms(name, agency, places, counts, votes);
  }

  /**
   * Returns whether the seat counts towards the quorum or carries a vote. Otherwise its holder only
   * sits with the members.
   */
  public boolean countsOrVotes() {
    return counts || votes;
  }
}
