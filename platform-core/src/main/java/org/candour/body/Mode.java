package org.candour.body;

/** How a person attends a meeting, or how a meeting is held. */
public enum Mode {
  IN_ROOM("in person"),
  REMOTE("online");

  private final String words;

  Mode(String words) {
    this.words = words;
  }

  /** Returns the phrase that follows "held". */
  public String words() {
    return words;
  }
}
