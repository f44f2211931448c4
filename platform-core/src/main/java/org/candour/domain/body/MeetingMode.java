package org.candour.domain.body;

/** How a person attends a meeting, or how a meeting is held. */
public enum MeetingMode {
  IN_ROOM("in person"),
  REMOTE("online");

  private final String displayText;

  MeetingMode(String text) {
    this.displayText = text;
  }

  /** Returns the phrase that follows "held". */
  public String displayText() {
    return displayText;
  }
}
