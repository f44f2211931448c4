package org.candour.engine.assessment;

import org.candour.domain.rule.Reason;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.validation.Authority;

/** Says who may ask, chase and withdraw questions: the business unit and the present reviewers. */
public final class QuestionAskers {
  /** The refusal for anyone else. */
  public static final Reason ONLY =
      Reason.authority("Only the reviewer or the business unit can put questions to agencies.");

  private QuestionAskers() {}

  public static boolean include(PersonId person, CaseFile caseFile, Assessment assessment) {
    Authority authority = caseFile.authorityAt(assessment.about());
    return authority.isBusinessUnit(person)
        || assessment.standingReviews().stream()
            .anyMatch(review -> new ReviewRoles(caseFile, review).isReviewer(person, authority));
  }
}
