package org.candour.engine.progress;

import java.util.Optional;
import org.candour.time.When;

/**
 * How an endorsement has been answered so far, or how a decision was.
 *
 * @param sentBack how often it sent the decision back
 * @param silence what silence came to, when nobody answered in time and the framework says what
 *     that means
 * @param instead since when the answer of an endorser stands in the place of what was decided
 */
public record Answering(int sentBack, Optional<DeemedAnswer> silence, Optional<When> instead) {
  /** Of an endorsement. */
  public Answering(int sentBack, Optional<DeemedAnswer> silence) {
    this(sentBack, silence, Optional.empty());
  }

  public static Answering none() {
    return new Answering(0, Optional.empty());
  }
}
