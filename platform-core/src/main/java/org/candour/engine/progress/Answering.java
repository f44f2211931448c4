package org.candour.engine.progress;

import java.util.Optional;
import org.candour.time.When;

/**
 * The history of responses to a decision or endorsement.
 *
 * @param sentBack how many times the endorser has sent the decision back
 * @param silence the deemed answer, if there was no response in time and the framework defines one
 * @param instead when an endorser's answer replaced the decision
 */
public record Answering(int sentBack, Optional<DeemedAnswer> silence, Optional<When> instead) {
  /** Creates the history of an endorsement. */
  public Answering(int sentBack, Optional<DeemedAnswer> silence) {
    this(sentBack, silence, Optional.empty());
  }

  public static Answering none() {
    return new Answering(0, Optional.empty());
  }
}
