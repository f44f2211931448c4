package org.candour.domain.journal;

/** An event that concerns one step of a review. */
public interface StepEvent {
  String review();

  String step();
}
