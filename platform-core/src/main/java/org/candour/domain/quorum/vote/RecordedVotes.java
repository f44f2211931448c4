package org.candour.domain.quorum.vote;

import java.util.List;
import java.util.regex.Pattern;
import org.candour.domain.body.Attendee;

/**
 * The votes stored with a case's decision, as they may be stated.
 *
 * @param assumed whether those in favour may only mean that the member did not disagree, so that no
 *     count is given
 */
public record RecordedVotes(List<Vote> votes, boolean assumed) {

  /** {@link Tally#summary} within a verdict, which the journal keeps as text. */
  private static final Pattern COUNT =
      Pattern.compile("[.:]( Recorded:)? \\d+ for, \\d+ against( \\(.*?\\))?\\.");

  /**
   * Where votes are not counted, every voter who did not disagree is stored as in favour; with no
   * rule, that happens only if someone did. Any other set of votes was entered.
   */
  public static RecordedVotes of(List<Vote> votes, List<Attendee> present, Voting voting) {
    return new RecordedVotes(
        votes,
        !voting.isCounted()
            && !votes.isEmpty()
            && votes.size() >= voting.electorate().among(present).heads().size()
            && count(votes, Ballot.ABSTAIN) == 0
            && (voting.enforced().isPresent() || count(votes, Ballot.NO) > 0));
  }

  /** Returns "Agreed", "1 disagreed" or a count such as "5 for, 1 against, 0 abstained". */
  public String summary() {
    long against = count(votes, Ballot.NO);
    if (assumed) {
      return against == 0 ? "Agreed" : against + " disagreed";
    }
    return count(votes, Ballot.AYE)
        + " for, "
        + against
        + " against, "
        + count(votes, Ballot.ABSTAIN)
        + " abstained";
  }

  /** Describes one member's part. */
  public String describe(Ballot ballot) {
    return switch (ballot) {
      case AYE -> assumed ? "agreed" : "for";
      case NO -> assumed ? "disagreed" : "against";
      case ABSTAIN -> "abstained";
    };
  }

  /** Returns a verdict on these votes without any count that nobody entered. */
  public String restate(String verdict) {
    return assumed ? COUNT.matcher(verdict).replaceFirst(".") : verdict;
  }

  private static long count(List<Vote> votes, Ballot ballot) {
    return votes.stream().filter(vote -> vote.ballot() == ballot).count();
  }
}
