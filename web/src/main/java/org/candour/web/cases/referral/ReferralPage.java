package org.candour.web.cases.referral;

import java.util.List;
import org.candour.web.common.ReasonView;
import org.candour.web.common.form.AnswerLine;
import org.candour.web.common.form.Question;

/** View model of the form that opens another review in a case. */
public record ReferralPage(
    String type,
    String caseTitle,
    String action,
    String back,
    ReasonView rule,
    ReferrerSection referrer,
    CaseDetails details,
    List<Question> questions) {

  /**
   * The questions about who is referring.
   *
   * @param own whether a person without an account gives their own details
   * @param onBehalf whether the user may give another person's
   */
  public record ReferrerSection(List<Question.Pick> agencies, boolean own, boolean onBehalf) {
    public boolean hasOneAgency() {
      return ReferralSectionPage.isSettled(agencies);
    }
  }

  /**
   * The facts of the case.
   *
   * @param known those already known, which are not asked again
   * @param changeHref the URL for correcting them
   * @param fingerprints those of the known facts, used to detect concurrent edits
   * @param queriedDates the dates that the user is asked to confirm
   */
  public record CaseDetails(
      List<AnswerLine> known,
      String changeHref,
      List<Question> questions,
      String fingerprints,
      String queriedDates) {}
}
