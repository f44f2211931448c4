package org.candour.application.records.subjectaccess;

/**
 * Why something is put back in a redacted copy. The list is fixed so that the log has no typed
 * text.
 */
public enum InclusionReason {
  CONSENT("the person or agency has agreed"),
  ALREADY_KNOWN("the requester already knows it"),
  OWN_DATA("it is about the requester and safe to share"),
  REASONABLE("it is reasonable to share without consent");

  private final String displayText;

  InclusionReason(String displayText) {
    this.displayText = displayText;
  }

  public String displayText() {
    return displayText;
  }
}
