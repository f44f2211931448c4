package org.candour.application.messaging.mail;

/**
 * Identifies one calendar message to one person. It is stored as the outbox row's occurrence.
 *
 * @param changes how often the meeting had changed
 * @param turns how often the person had been removed from it or invited again
 */
record InvitationRevision(int changes, int turns) {
  static InvitationRevision of(OutboxRow row) {
    String[] parts = row.occurrence().split("\\+", 2);
    return new InvitationRevision(
        Integer.parseInt(parts[0]), parts.length == 1 ? 0 : Integer.parseInt(parts[1]));
  }

  String occurrence() {
    return turns == 0 ? Integer.toString(changes) : changes + "+" + turns;
  }

  /** Whether this message takes the person off the meeting. */
  boolean isRemoval() {
    return turns % 2 == 1;
  }

  /** The iCalendar sequence number, which rises with each message to the person. */
  int sequence() {
    return changes + turns;
  }
}
