package org.candour.domain.quorum.vote;

import java.util.Map;
import java.util.Optional;
import org.candour.domain.quorum.vote.CastingVote.How;

/** Creates {@link CastingVote} values for tests, with defaults for the other components. */
public final class CastingVoteFixture {
  private CastingVoteFixture() {}

  /** Creates a rule with a casting vote in all cases. */
  public static CastingVote of(Electorate electorate, How how, Map<String, String> notOn) {
    return new CastingVote(electorate, how, notOn, Optional.empty());
  }
}
