package org.candour.engine.assessment;

import java.util.Optional;
import org.candour.domain.time.EventTime;

/**
 * The history of responses to a decision or endorsement.
 *
 * @param sentBack how many times the endorser has sent the decision back
 * @param silence the deemed answer, if there was no response in time and the framework defines one
 * @param replacedAt when an endorser's answer replaced the decision
 */
public record EndorsementHistory(
    int sentBack, Optional<DeemedAnswer> silence, Optional<EventTime> replacedAt) {
  /** Creates the history of an endorsement. */
  public EndorsementHistory(int sentBack, Optional<DeemedAnswer> silence) {
    this(sentBack, silence, Optional.empty());
  }

  public static EndorsementHistory none() {
    return new EndorsementHistory(0, Optional.empty());
  }
}
