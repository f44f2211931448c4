package org.candour.web.cases.corrections;

import java.util.List;
import org.candour.web.common.form.Question;

/**
 * View model of the three stages of a correction.
 *
 * @param picks what can be corrected
 * @param questions the question to answer again; empty when correcting the time or withdrawing
 * @param queriedDates the dates that the user is asked to confirm
 */
public record CorrectionPage(
    String caseTitle,
    String action,
    String back,
    Entry entry,
    List<Question.Pick> picks,
    Change change,
    List<Question> questions,
    String queriedDates) {

  /**
   * The entry to correct.
   *
   * @param caption its number and when it happened
   * @param referral whether it added a public referral to the case
   * @param dependents the completed steps that relied on it
   */
  public record Entry(
      String title,
      String caption,
      boolean withdrawable,
      boolean referral,
      List<String> dependents) {}

  /** What the correction changes. Its texts are empty until they are chosen or entered. */
  public record Change(
      String label, String before, String after, boolean correctsTime, boolean withdraws) {}
}
