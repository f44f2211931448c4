package org.candour.application.reporting.figures;

import java.util.List;
import java.util.Locale;
import org.candour.domain.rule.Sentence;
import org.candour.engine.scrutiny.ReviewFigures.Concern;

/**
 * Something that the service counts, with the sentence that defines it. {@link Figures} does the
 * counting. The constants' names are API codes.
 */
public enum Measure {
  REFERRALS("Referrals received", "Referrals count on the day that they were received."),
  CLOSED("Closed", "A referral counts as closed on the day that all work on it ended."),
  OPEN("Open", "Referrals that had been received and not closed by the end of the period."),
  DECISIONS(
      "Decisions",
      "A referral counts once, on the day of the decision on what follows it. A decision that is made again still counts on its first day."),
  ON_TIME(
      "On time",
      "A referral is on time if it was considered in the period, within the policy’s time limit."),
  LATE("Late", "Referrals that ran past the policy’s time limit in the period."),
  REVIEWS_UNDER_WAY(
      "Reviews under way",
      "A full review is under way from the decision to hold it until it is signed off, published or ended."),
  REVIEWS_CONCLUDED(
      "Reviews concluded",
      "A full review concludes when its report is signed off, so one that ended unfinished is not counted."),
  REVIEWS_PUBLISHED(
      "Reviews published",
      "Full reviews count on the day that their whole report was published, even if later withdrawn."),
  PASSED_ON(
      "Passed to another area",
      "Cases that another area agreed to lead in the period. Each counts as a referral, closed on that day."),
  CONTRIBUTIONS(
      "Reviews led by another area",
      "Requests received in the period to contribute to another area’s review. They do not count as referrals."),
  DEADLINE_MISSED(
      "Deadlines missed",
      "Referrals with a deadline that passed in the period, for work that was then done late or not at all."),
  DEADLINE_OVERDUE(
      "Deadlines currently overdue",
      "Referrals with a deadline that had passed by the end of the period, for work that is still owed."),
  INQUORATE(
      "Decisions at inquorate meetings",
      "Referrals on which an inquorate meeting tried to decide in the period."),
  DISSENT(
      "Dissent and disagreements",
      "Referrals with a vote against a decision, or a disagreement raised, in the period."),
  OVERRIDDEN(
      "Departures from procedure",
      "Referrals in which a rule was set aside, with a reason, in the period."),
  EXTENDED("Deadlines extended", "Referrals that were given more time in the period."),
  UNANSWERED(
      "Challenges awaiting a response",
      "Referrals received by the end of the period that now have an unanswered challenge or a decision sent back."),
  ACTIONS_ON_TIME(
      "Completed on time", "Actions completed in the period, on or before their due date."),
  ACTIONS_LATE("Completed late", "Actions completed in the period, after their due date."),
  ACTIONS_COMPLETED(
      "Completed",
      "Actions count as completed on the day that they were signed off, or on the day that an imported plan gave."),
  ACTIONS_NOT_COMPLETED(
      "Closed, not completed",
      "An action that cannot be completed counts as closed on the day that this is signed off."),
  ACTIONS_OPEN(
      "Open, not overdue",
      "An action is in progress if it was neither signed off nor past its due date at the end of the period."),
  ACTIONS_OVERDUE(
      "Overdue",
      "An action is overdue if it was past its due date and not signed off at the end of the period."),
  IMPACT_CHECKED(
      "Impact checked",
      "An action checked in the period counts once, by its latest result, whenever it was completed.");

  /** The heading of the note that closes a paper. */
  public static final String HOW_COUNTED = "How these figures are counted";

  /** Stands in for figures that would tell a scrutineer the outcome of a case in a blind sample. */
  public static final String HIDDEN_WHILE_BLIND =
      "Figures about outcomes are hidden until you have revealed every case in your blind sample.";

  /** The measures that a board's pages and papers list. The rest are for scrutiny. */
  public static final List<Measure> FOR_THE_BOARD =
      List.of(
          REFERRALS,
          DECISIONS,
          ON_TIME,
          LATE,
          CLOSED,
          OPEN,
          REVIEWS_UNDER_WAY,
          REVIEWS_CONCLUDED,
          REVIEWS_PUBLISHED,
          PASSED_ON,
          CONTRIBUTIONS,
          ACTIONS_COMPLETED,
          ACTIONS_NOT_COMPLETED,
          ACTIONS_OPEN,
          ACTIONS_OVERDUE,
          IMPACT_CHECKED);

  private final String label;
  private final String definition;

  Measure(String label, String definition) {
    this.label = label;
    this.definition = definition;
  }

  /** Returns the measure of the referrals that have a concern. */
  public static Measure of(Concern concern) {
    return switch (concern) {
      case LATE -> DEADLINE_MISSED;
      case OVERDUE -> DEADLINE_OVERDUE;
      case INQUORATE -> INQUORATE;
      case DISSENT -> DISSENT;
      case OVERRIDDEN -> OVERRIDDEN;
      case EXTENDED -> EXTENDED;
      case UNANSWERED -> UNANSWERED;
    };
  }

  public String label() {
    return label;
  }

  /** Returns a label that can stand among those of every other measure. */
  public String fullLabel() {
    return switch (this) {
      case CLOSED, OPEN, ON_TIME, LATE -> "Referrals " + Sentence.uncapitalise(label);
      case ACTIONS_ON_TIME,
          ACTIONS_LATE,
          ACTIONS_COMPLETED,
          ACTIONS_NOT_COMPLETED,
          ACTIONS_OPEN,
          ACTIONS_OVERDUE ->
          "Actions " + Sentence.uncapitalise(label);
      default -> label;
    };
  }

  public String code() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  public String definition() {
    return definition;
  }

  /** Returns the definition for a note about several measures, labelled unless it names its own. */
  public String explanation() {
    return switch (this) {
      case REFERRALS,
          CLOSED,
          DECISIONS,
          ON_TIME,
          REVIEWS_UNDER_WAY,
          REVIEWS_CONCLUDED,
          REVIEWS_PUBLISHED,
          ACTIONS_COMPLETED,
          ACTIONS_NOT_COMPLETED,
          ACTIONS_OPEN,
          ACTIONS_OVERDUE,
          IMPACT_CHECKED ->
          definition;
      default -> label + ": " + Sentence.uncapitalise(definition);
    };
  }

  /** Whether a referral is counted only if it had a certain outcome. */
  public boolean revealsOutcome() {
    return this == REVIEWS_UNDER_WAY || this == REVIEWS_CONCLUDED || this == REVIEWS_PUBLISHED;
  }
}
