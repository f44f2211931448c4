package org.candour.journal;

/** An event that concerns one step of a review. */
public interface OnStep {
  String review();

  String step();
}
