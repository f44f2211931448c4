package org.candour.domain.journal;

/** An event that concerns one step of a review. */
public sealed interface StepEvent extends JournalEvent
    permits ContactEvent.ContactMade, DecisionEvent, ProgressEvent, ReturnEvent {
  String review();

  String step();
}
