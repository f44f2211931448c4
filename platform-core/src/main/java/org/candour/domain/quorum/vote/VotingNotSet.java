package org.candour.domain.quorum.vote;

import java.util.Map;
import java.util.Optional;
import org.candour.domain.rule.Sentence;

/**
 * The framework sets no voting rule. Votes are still recorded by name. A recommended rule is
 * enforced only once the partnership adopts it.
 */
public record VotingNotSet(Optional<Voting> recommended, boolean adopted) implements Voting {
  private static final String NOT_SET = "How this group decides is not set in the policy.";

  /** Returns an unset rule with no recommendation. */
  public static VotingNotSet silent() {
    return new VotingNotSet(Optional.empty(), false);
  }

  @Override
  public VoteVerdict evaluate(Poll poll) {
    if (adopted && recommended.isPresent()) {
      return recommended.get().evaluate(poll);
    }
    Tally tally = Tally.of(Electorate.members(), poll);
    String votes = poll.votes().isEmpty() ? "" : " Recorded: " + tally.summary();
    return tally.verdict(
        VoteVerdict.State.NOT_SET,
        NOT_SET + votes + recommended.map(voting -> recommendationResult(voting, poll)).orElse(""));
  }

  @Override
  public Electorate electorate() {
    return recommended
        .filter(voting -> adopted)
        .map(Voting::electorate)
        .orElse(Electorate.members());
  }

  private static String recommendationResult(Voting voting, Poll poll) {
    boolean met = voting.evaluate(poll).state() == VoteVerdict.State.CARRIED;
    return recommendation(voting)
        + (met ? " That would be met." : " That would not be met.")
        + " It will only apply if the partnership adopts it.";
  }

  private static String recommendation(Voting voting) {
    return " Recommended: " + Sentence.uncapitalise(voting.displayText());
  }

  @Override
  public String displayText() {
    return adopted && recommended.isPresent()
        ? recommended.get().displayText()
        : NOT_SET + recommended.map(VotingNotSet::recommendation).orElse("");
  }

  @Override
  public Map<String, Integer> weights() {
    return recommended.map(Voting::weights).orElse(Map.of());
  }

  @Override
  public Optional<Voting> enforced() {
    return recommended.filter(rule -> adopted);
  }
}
