package org.candour.application.reporting.figures;

/**
 * Something that the service counts, with the sentence that explains it beside the figure. {@link
 * Figures} does the counting. The constants' names are API codes.
 */
public enum Measure {
  REFERRALS("Referrals received", "Referrals count on the day that they were received."),
  CLOSED("Closed", "A referral counts as closed on the day that all work on it ended."),
  OPEN("Open", "Referrals that had been received and not closed by the end of the period."),
  DECISIONS(
      "Decisions", "Decisions on whether to hold a review count on the day that they were made."),
  ON_TIME(
      "On time",
      "Referrals that met their first time limit, out of those that met or missed it in the period."),
  LATE("Late", "Referrals whose first time limit passed in the period before the work was done."),
  REVIEWS_UNDER_WAY(
      "Reviews under way",
      "Full reviews that had been decided on, and not signed off, published or ended by the end of the period."),
  REVIEWS_CONCLUDED(
      "Reviews concluded", "A full review concludes on the day that its report is signed off."),
  REVIEWS_PUBLISHED("Reviews published", "Full reviews count on the day that they were published."),
  ACTIONS_COMPLETED(
      "Completed", "Actions count as completed on the day that their owner reported them done."),
  ACTIONS_OPEN(
      "Open, not overdue",
      "Actions that were neither done nor past their due date at the end of the period."),
  ACTIONS_OVERDUE(
      "Overdue", "Actions that were past their due date and not done at the end of the period."),
  IMPACT_CHECKED(
      "Impact checked",
      "Completed actions count by the latest check of their impact in the period.");

  /** Stands in for figures that would tell a scrutineer the outcome of a case in a blind sample. */
  public static final String HIDDEN_WHILE_BLIND =
      "Figures about outcomes are hidden until you have revealed every case in your blind sample.";

  private final String label;
  private final String definition;

  Measure(String label, String definition) {
    this.label = label;
    this.definition = definition;
  }

  public String label() {
    return label;
  }

  public String definition() {
    return definition;
  }

  /** Whether a referral is counted only if it had a certain outcome. */
  public boolean revealsOutcome() {
    return this == REVIEWS_UNDER_WAY || this == REVIEWS_CONCLUDED || this == REVIEWS_PUBLISHED;
  }
}
