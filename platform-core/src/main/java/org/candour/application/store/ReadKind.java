package org.candour.application.store;

/**
 * The part of a case that a user viewed, for the access log. Lists are not logged: they show only
 * that a case exists, by reference and type, and none of its content.
 */
public enum ReadKind {
  CASE("The case"),
  TIMELINE("Its timeline"),
  HISTORY("Its history"),
  PAPER("A paper of it"),
  FILE("A file attached to it"),
  ENTRY("An entry to be made in it"),
  JOURNAL("Its journal, by the interface for programs"),
  MEETING("A meeting that has it on the agenda"),
  EXPORT("Its record as a file"),
  PROOF("The proof of a decision as a file"),
  COMPARISON("Figures of the partnership"),
  READINGS("Who has opened or read it"),
  ACCESS("Who may open it"),
  PEOPLE("The journal of the partnership's people"),
  SAMPLE("A sample for an audit"),
  SEARCH("Found in a search"),
  SUBJECT_ACCESS("Subject access request"),
  ACTIONS("Its actions");

  private final String words;

  ReadKind(String words) {
    this.words = words;
  }

  /** Returns the display label. */
  public String words() {
    return words;
  }
}
