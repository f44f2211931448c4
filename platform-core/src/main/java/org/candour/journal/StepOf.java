package org.candour.journal;

import java.util.Optional;

/** Identifies a step within a review. */
public record StepOf(String review, String step) {

  /** Returns the step that an event concerns, if any. */
  public static Optional<StepOf> in(Happening what) {
    return what instanceof OnStep it
        ? Optional.of(new StepOf(it.review(), it.step()))
        : Optional.empty();
  }
}
