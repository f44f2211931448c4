package org.candour.application.common.store;

/**
 * The part of a case that a user viewed, for the access log. Lists are not logged: they show only
 * that a case exists, by reference and type, and none of its content.
 */
public enum ReadKind {
  CASE("Case overview"),
  TIMELINE("Timeline"),
  HISTORY("Case history"),
  PAPER("Paper"),
  FILE("Attached file"),
  ENTRY("Form"),
  JOURNAL("Case history (REST API)"),
  MEETING("Meeting about the case"),
  EXPORT("Case export"),
  PROOF("Proof of a decision"),
  COMPARISON("Partnership statistics"),
  READINGS("Access log"),
  ACCESS("Who has access"),
  PEOPLE("People history"),
  SAMPLE("Audit sample"),
  SEARCH("Found in a search"),
  SUBJECT_ACCESS("Subject access request"),
  ACTIONS("Actions");

  private final String displayText;

  ReadKind(String text) {
    this.displayText = text;
  }

  /** Returns the display label. */
  public String displayText() {
    return displayText;
  }
}
