package org.candour.domain.body;

/** How a person attends a meeting, or how a meeting is held. */
public enum MeetingMode {
  IN_ROOM("in person"),
  REMOTE("online");

  private final String words;

  MeetingMode(String words) {
    this.words = words;
  }

  /** Returns the phrase that follows "held". */
  public String words() {
    return words;
  }
}
