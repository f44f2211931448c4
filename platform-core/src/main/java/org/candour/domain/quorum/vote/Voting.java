package org.candour.domain.quorum.vote;

import java.util.Map;
import java.util.Optional;

/**
 * A rule for how a body decides an item. Each seat has one vote, a person in two seats votes once,
 * and dissent is recorded by name.
 */
public sealed interface Voting
    permits Majority, CastingVote, Hurdles, AllAye, Unanimity, VotingNotSet {
  /** Evaluates the poll. Invalid votes are left out of the count and refused with a reason. */
  VoteVerdict evaluate(Poll poll);

  /** Returns who may vote under this rule. */
  Electorate electorate();

  /** Describes the rule. */
  String displayText();

  /** Returns the vote weights by seat, if any. The default weight is 1. */
  default Map<String, Integer> weights() {
    return Map.of();
  }

  /**
   * Whether each voter casts a ballot on a case's decision. Otherwise only dissent is asked for.
   */
  default boolean isCounted() {
    return enforced().filter(rule -> !(rule instanceof Unanimity)).isPresent();
  }

  /** Returns the rule that is enforced, if there is one. */
  default Optional<Voting> enforced() {
    return Optional.of(this);
  }
}
