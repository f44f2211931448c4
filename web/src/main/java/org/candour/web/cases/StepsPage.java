package org.candour.web.cases;

import java.util.List;
import java.util.stream.Stream;
import org.candour.web.common.ReasonView;

/**
 * View model of a case's tasks and dates, by review.
 *
 * @param caseDuties the panel for the case's own duties, which belong to no review; empty if there
 *     are none
 * @param findings what needs another look after a correction or a breach
 * @param recorded the meeting records that the user can confirm or dispute
 * @param unseen the reasons why some entries are withheld from the user for now
 * @param targets the fields of the form that sets targets; none if the user cannot set any
 */
public record StepsPage(
    CaseHeader head,
    List<ReasonView> findings,
    List<Recorded> recorded,
    List<ReviewPanel> reviews,
    List<ReviewPanel> caseDuties,
    List<ReasonView> unseen,
    List<TargetsForm.Field> targets) {
  /** Returns the reviews, and then the case's own duties. */
  public List<ReviewPanel> panels() {
    return Stream.concat(reviews.stream(), caseDuties.stream()).toList();
  }

  StepsPage withTargets(List<TargetsForm.Field> fields) {
    return new StepsPage(head, findings, recorded, reviews, caseDuties, unseen, fields);
  }

  /** A meeting record and the URL for confirming or disputing it. */
  public record Recorded(String title, String href) {}
}
