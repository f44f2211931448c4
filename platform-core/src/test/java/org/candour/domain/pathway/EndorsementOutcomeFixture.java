package org.candour.domain.pathway;

import java.util.Optional;
import java.util.Set;
import org.candour.domain.pathway.EndorsementOutcome.Effect;

/** Creates {@link EndorsementOutcome} values for tests, with defaults for the other components. */
public final class EndorsementOutcomeFixture {
  private EndorsementOutcomeFixture() {}

  /** Creates an outcome that passes or returns the decision without replacing it. */
  public static EndorsementOutcome of(
      String id, String label, Effect effect, OutcomeEffect outcomeEffect, Set<String> rulesOut) {
    return new EndorsementOutcome(
        id, label, effect, outcomeEffect, rulesOut, Optional.empty(), false, false);
  }
}
