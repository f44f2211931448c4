package org.candour.web.meetings.business;

import java.util.List;

/**
 * View model of the fields for a motion.
 *
 * @param hasVotingRule whether the votes decide the result; otherwise the chair declares it
 */
public record MotionPage(String voting, List<Voter> voters, boolean hasVotingRule) {

  /** One voter's field. */
  public record Voter(String name, String label, String seat) {}
}
