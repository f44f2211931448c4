package org.candour.engine.access;

/**
 * How far the text of a kind of entry travels, which decides when the disclosure check reads it.
 */
public enum Reach {
  /** It holds no text. */
  NO_TEXT,
  /** Only people who may know who the record is about read it. */
  CONFINED,
  /**
   * Confined in a case. In a matter it is shared, because a matter's readers need not read any
   * case.
   */
  SHARED_IN_MATTER,
  /** People beyond a case's readers read it, so it is checked when it is recorded. */
  SHARED,
  /** Shared, but it cannot wait: a match goes to the business unit instead of refusing it. */
  ANNOUNCED,
  /** Part of a publication or a report, which is checked as a whole when it is sent. */
  RELEASED,
  /** A file: shared if it is attached to an action or in a matter. */
  AS_ATTACHED,
  /** As the entry that it corrects. */
  AS_AMENDED;

  /** Whether the text is always written for outsiders, and so is no source of a case's details. */
  public boolean leavesCase() {
    return this == SHARED || this == RELEASED;
  }
}
