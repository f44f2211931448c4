package org.candour.domain.journal;

import java.util.Optional;

/** Identifies a step within a review. */
public record ReviewStepKey(String review, String step) {

  /** Returns the step that an event concerns, if any. */
  public static Optional<ReviewStepKey> from(JournalEvent event) {
    return event instanceof StepEvent stepEvent
        ? Optional.of(new ReviewStepKey(stepEvent.review(), stepEvent.step()))
        : Optional.empty();
  }
}
