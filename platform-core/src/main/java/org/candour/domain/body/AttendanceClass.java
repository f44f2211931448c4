package org.candour.domain.body;

/**
 * The capacity in which a person attends a meeting. Only members and their deputies count towards
 * the quorum or vote.
 */
public enum AttendanceClass {
  MEMBER("a member"),
  DEPUTY("a deputy"),
  IN_ATTENDANCE("in attendance"),
  INVITEE("invited"),
  PRESENTER("presenting");

  private final String displayText;

  AttendanceClass(String text) {
    this.displayText = text;
  }

  /** Returns whether attendees of this class occupy a seat. */
  public boolean seated() {
    return this == MEMBER || this == DEPUTY;
  }

  /** Returns the phrase that follows "is", such as "a member" or "in attendance". */
  public String displayText() {
    return displayText;
  }
}
