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
 * @param needsNewVersion whether the document must be amended and signed off again before it is
 *     published
 */
public record EndorsementOutcome(
    String id,
    String label,
    Effect effect,
    OutcomeEffect outcomeEffect,
    Set<String> rulesOut,
    Optional<String> instead,
    boolean keepsOtherSteps,
    boolean invitesReconsideration,
    boolean needsNewVersion) {
  public EndorsementOutcome {
    rulesOut = Set.copyOf(rulesOut);
  }

  /** Whether it has earlier steps repeated, while the steps that merely follow them stand. */
  public boolean resubmits() {
    return keepsOtherSteps && !outcomeEffect.reopens().isEmpty();
  }

  /** The outcome's effect on the decision. */
  public enum Effect {
    /** The decision is upheld and the review continues. */
    PASSES,
    /** The decision goes back to the decision maker, who must decide again. */
    RETURNS
  }
}
