package org.candour.web.meetings.business;

import java.util.List;
import org.candour.web.common.ReasonView;

/**
 * View model of the motion form and of its check.
 *
 * @param obstacles why no vote can be taken
 * @param over whether the meeting is over, so that the vote is reported afterwards
 * @param hasVotingRule whether the votes decide the result; otherwise the chair declares it
 * @param count how the result follows from the submitted votes
 */
public record MotionPage(
    String title,
    String back,
    String kind,
    String voting,
    List<ReasonView> obstacles,
    boolean over,
    List<Voter> voters,
    boolean hasVotingRule,
    boolean carried,
    String count,
    List<String> votes) {

  /** One voter's field. */
  public record Voter(String name, String label, String seat) {}
}
