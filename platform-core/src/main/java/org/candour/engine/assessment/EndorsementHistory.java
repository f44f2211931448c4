package org.candour.engine.assessment;

import java.util.List;
import java.util.Optional;

/**
 * The history of responses to a decision or endorsement.
 *
 * @param sentBack how many times the endorser has sent the decision back
 * @param silence the deemed answer, if there was no response in time and the framework defines one
 * @param substitution a replaced decision, then the endorsement with the new option's label
 */
public record EndorsementHistory(
    int sentBack, Optional<DeemedAnswer> silence, List<StepStatus> substitution) {
  static final EndorsementHistory NONE = new EndorsementHistory(0, Optional.empty(), List.of());
}
