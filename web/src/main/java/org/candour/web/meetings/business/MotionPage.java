package org.candour.web.meetings.business;

import java.util.List;
import org.candour.web.common.ReasonView;
import org.candour.web.common.form.CommandOptionFields;
import org.candour.web.common.form.ErrorSummary;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.Question.Pick;

/**
 * View model of the motion form and of its check.
 *
 * @param obstacles why no vote can be taken
 * @param over whether the meeting is over, so that the vote is reported afterwards
 * @param results the results that the chair can declare; empty if a voting rule decides
 * @param result what the submitted votes come to
 */
public record MotionPage(
    String title,
    String back,
    String kind,
    String voting,
    List<ReasonView> obstacles,
    boolean over,
    List<Voter> voters,
    List<Pick> results,
    String result,
    String count,
    List<String> votes,
    FormData form,
    CommandOptionFields commandOptions,
    ErrorSummary errors) {

  /** One voter's field. */
  public record Voter(String name, String label, String sub, String cast) {}
}
