package org.candour.domain.pathway;

import java.util.Optional;
import java.util.Set;

/**
 * One possible response of an endorser, and its effect.
 *
 * @param outcomeEffect its effect on the review
 * @param rulesOut options that the returned decision may not choose again
 * @param instead the option that replaces the decision; empty if it is unchanged
 * @param keepsOtherSteps whether only the returned decision and this endorsement are repeated;
 *     otherwise all endorsers are asked again and later steps are redone
 * @param invitesReconsideration whether the decision, which stands, may be made again until a later
 *     step is done
 */
public record EndorsementOutcome(
    String id,
    String label,
    Effect effect,
    OutcomeEffect outcomeEffect,
    Set<String> rulesOut,
    Optional<String> instead,
    boolean keepsOtherSteps,
    boolean invitesReconsideration) {
  public EndorsementOutcome {
    rulesOut = Set.copyOf(rulesOut);
  }

  /** The outcome's effect on the decision. */
  public enum Effect {
    /** The decision is upheld and the review continues. */
    PASSES,
    /** The decision goes back to the decision maker, who must decide again. */
    RETURNS
  }
}
