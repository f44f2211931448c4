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
  /** Whether its review was set aside, or another meeting decided it first. */
  public boolean hasLeft() {
    return state.equals("left");
  }

  public boolean isUnheard() {
    return state.equals("listed") || hasLeft();
  }

  public MeetingItemRow withLeft(boolean left) {
    return new MeetingItemRow(body, meeting, item, caseId, review, step, left ? "left" : "listed");
  }
}
