package org.candour.domain.quorum.vote;

import java.util.List;
import org.candour.domain.rule.Reason;

/**
 * The result of a vote.
 *
 * @param cast the votes that count
 * @param notVoted the names of eligible attendees who have not voted
 * @param refused a reason for each invalid vote
 */
public record VoteVerdict(
    State state,
    String message,
    List<CountedVote> cast,
    List<String> notVoted,
    List<Reason> refused) {
  public VoteVerdict {
    cast = List.copyOf(cast);
    notVoted = List.copyOf(notVoted);
    refused = List.copyOf(refused);
  }

  public enum State {
    CARRIED,
    NOT_CARRIED,
    /**
     * Unanimity was required and a member disagrees, so the matter is escalated rather than
     * rejected.
     */
    DISAGREEMENT,
    /** The framework sets no voting rule. */
    NOT_SET
  }
}
