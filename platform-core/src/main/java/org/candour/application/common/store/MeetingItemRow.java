package org.candour.application.common.store;

import java.util.Optional;

/** An agenda item of a meeting: the case, and the review and step it concerns. */
public record MeetingItemRow(
    String body,
    String meeting,
    String item,
    String caseId,
    Optional<String> review,
    Optional<String> step,
    String state) {
  /** The state of an item that was taken off its agenda. */
  public static final String REMOVED = "removed";

  /** Whether its review was set aside, or another meeting decided it first. */
  public boolean hasLeft() {
    return state.equals("left");
  }

  /** Whether it is no longer on the agenda, because it has left or was taken off. */
  public boolean isOffAgenda() {
    return hasLeft() || isRemoved();
  }

  public boolean isRemoved() {
    return state.equals(REMOVED);
  }

  public boolean isUnheard() {
    return state.equals("listed") || hasLeft();
  }

  public MeetingItemRow withLeft(boolean left) {
    return new MeetingItemRow(body, meeting, item, caseId, review, step, left ? "left" : "listed");
  }
}
