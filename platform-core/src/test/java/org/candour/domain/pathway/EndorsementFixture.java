package org.candour.domain.pathway;

import java.util.List;
import java.util.Optional;
import org.candour.domain.form.PathwayQuestion;
import org.candour.domain.pathway.Step.Endorsement;
import org.candour.domain.rule.Rule;

/** Creates {@link Endorsement} values for tests, with defaults for the other components. */
public final class EndorsementFixture {
  private EndorsementFixture() {}

  /** Creates an endorsement that may return the decision any number of times. */
  public static Endorsement of(
      String id,
      String name,
      Rule rule,
      StepGuard guard,
      List<TimeLimit> limits,
      Owner owner,
      List<PathwayQuestion> questions,
      String of,
      List<EndorsementOutcome> outcomes,
      NoResponseRule silence) {
    return new Endorsement(
        id,
        name,
        rule,
        guard,
        limits,
        owner,
        questions,
        of,
        outcomes,
        silence,
        Optional.empty(),
        false,
        StepLabels.NONE);
  }
}
