package org.candour.domain.quorum.vote;

import java.util.List;
import org.candour.domain.rule.Plural;
import org.candour.domain.rule.Sentence;

/**
 * Requires the agreement of all voting members present. One vote against escalates the matter
 * instead of rejecting it. An abstention or missing vote is neither agreement nor disagreement.
 */
public record Unanimity(Electorate electorate) implements Voting {
  @Override
  public VoteVerdict evaluate(Poll poll) {
    Tally tally = Tally.of(electorate, poll);
    List<String> against = tally.names(Ballot.NO);
    if (!against.isEmpty()) {
      return tally.verdict(
          VoteVerdict.State.DISAGREEMENT,
          "No agreement: "
              + Sentence.and(against)
              + Plural.choose(against.size(), " disagrees. ", " disagree. ")
              + tally.summary());
    }
    return agreed(tally)
        ? tally.verdict(VoteVerdict.State.CARRIED, "Agreed by all present: " + tally.summary())
        : tally.verdict(
            VoteVerdict.State.NOT_CARRIED,
            "Not agreed yet: " + tally.summary() + describeOutstanding(tally));
  }

  private static boolean agreed(Tally tally) {
    int here = tally.counted().heads().size();
    return here > 0 && tally.count(Ballot.AYE) == here;
  }

  private static String describeOutstanding(Tally tally) {
    List<String> open = tally.notVoted();
    return open.isEmpty() ? "" : " No vote recorded for: " + Sentence.and(open) + ".";
  }

  @Override
  public String displayText() {
    return "Agreement of all " + electorate.describe() + " present.";
  }
}
