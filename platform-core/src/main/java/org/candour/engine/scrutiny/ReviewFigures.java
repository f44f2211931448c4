package org.candour.engine.scrutiny;

import java.time.LocalDate;
import java.util.Map;
import java.util.Set;

/**
 * The figures of one review in the vocabulary shared by all partnerships, which is the basis of
 * every comparison. They name no person and no local step.
 *
 * @param concept the review type in the shared vocabulary
 * @param received the date its referral was received
 * @param days the calendar days from the referral to each stage reached
 * @param decided the outcomes of its decisions, in the shared vocabulary
 * @param limits compliance with its binding time limits, ignoring targets
 * @param inquorate decisions of inquorate meetings, recorded without effect
 * @param dissents decisions with a vote against, and disagreements raised
 * @param overridden entries that overrode a rule with a reason
 * @param extensions deadline extensions
 * @param unanswered decisions sent back by an endorser and not yet retaken, plus the case's
 *     unanswered scrutineer's challenges
 */
public record ReviewFigures(
    String reference,
    String review,
    String concept,
    LocalDate received,
    Map<Stage, Long> days,
    Set<String> decided,
    Limits limits,
    int inquorate,
    int dissents,
    int overridden,
    int extensions,
    int unanswered) {
  public ReviewFigures {
    days = Map.copyOf(days);
    decided = Set.copyOf(decided);
  }

  /** The stages common to all review types, defined by the kind of step that reaches them. */
  public enum Stage {
    /** A recommendation was made. */
    RECOMMENDED,
    /** A second person or body responded to a decision. */
    ENDORSED,
    /** A decision was taken, as opposed to a recommendation. */
    DECIDED,
    /** The review ended. */
    ENDED
  }

  /**
   * A review's compliance with its time limits.
   *
   * @param inTime the number met on time
   * @param late the number met late or missed
   * @param overdue the number still open and overdue
   */
  public record Limits(int inTime, int late, int overdue) {}
}
