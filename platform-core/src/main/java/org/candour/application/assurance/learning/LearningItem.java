package org.candour.application.assurance.learning;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.candour.domain.journal.ActionPlanEvent;

/**
 * A finding or recommendation, with what was done about it, as one reader may see it.
 *
 * @param id a finding's id, or a recommendation's id within its case
 * @param themes the ids of the themes that a person confirmed
 * @param shared whether the whole partnership may read it
 * @param source empty if it is shared from a review that the reader cannot open
 * @param responses what the partnership said, if it did not act on a recommendation
 */
public record LearningItem(
    String id,
    boolean recommendation,
    String text,
    LocalDate day,
    List<String> themes,
    boolean goodPractice,
    boolean repeated,
    boolean shared,
    Optional<Source> source,
    List<String> responses,
    List<Action> actions) {
  /**
   * The review or matter that it came from.
   *
   * @param subject the id of the case, or of the imported review
   * @param type the name of the type of review
   */
  public record Source(
      String subject, String reference, String review, String type, boolean imported) {}

  /**
   * An action that responds to it. Absent texts are empty.
   *
   * @param finished whether it is complete, so that its impact can be checked
   * @param progress the latest account of what was done
   * @param effect whether it worked; empty if that has not been checked
   */
  public record Action(
      String text,
      String owner,
      String status,
      boolean finished,
      String progress,
      Optional<ActionPlanEvent.ImpactChecked.Result> effect,
      String evidence) {}

  boolean isFrom(String subject, String review) {
    return source
        .filter(from -> from.subject().equals(subject) && from.review().equals(review))
        .isPresent();
  }
}
