package org.candour.domain.journal;

/** An event that concerns one action arising from a case. */
public interface ActionEvent {
  /** Returns the action's id within the case. */
  String action();
}
