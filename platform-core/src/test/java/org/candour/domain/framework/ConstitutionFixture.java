package org.candour.domain.framework;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.domain.body.Agenda;
import org.candour.domain.body.Body;
import org.candour.domain.quorum.Quorum;
import org.candour.domain.quorum.vote.Voting;
import org.candour.domain.rule.Rule;

/** Creates {@link Constitution} values for tests, with defaults for the other components. */
public final class ConstitutionFixture {
  private ConstitutionFixture() {}

  /** Creates a constitution with no special business, meeting programme or agenda. */
  public static Constitution of(
      Body body,
      Optional<Rule> chairRule,
      Quorum quorum,
      Optional<Rule> quorumRule,
      Voting voting,
      Optional<Rule> votingRule) {
    return new Constitution(
        body,
        chairRule,
        quorum,
        quorumRule,
        voting,
        votingRule,
        Map.of(),
        List.of(),
        new Agenda(List.of(), Optional.empty()));
  }
}
