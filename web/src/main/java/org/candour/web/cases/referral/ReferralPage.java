package org.candour.web.cases.referral;

import java.util.List;
import java.util.Map;
import org.candour.web.common.ReasonView;
import org.candour.web.common.form.AnswerLine;
import org.candour.web.common.form.CommandOptionFields;
import org.candour.web.common.form.ErrorSummary;
import org.candour.web.common.form.FormData.HiddenField;
import org.candour.web.common.form.Question;

/**
 * View model of the referral form and its preview.
 *
 * @param into the case that gets another review; empty if the referral opens a new case
 * @param known the facts already known, which are not asked again
 * @param factsHref the URL for correcting those facts
 * @param shown the fingerprints of the known facts, used to detect concurrent edits
 * @param sure the dates that the user is asked to confirm
 * @param before the cases accessible to the user that seem to concern the same person
 * @param family the family and household; none if the form does not ask about them
 */
public record ReferralPage(
    String type,
    String into,
    String action,
    String back,
    ReasonView rule,
    List<Question.Pick> agencies,
    String agencyError,
    List<AnswerLine> known,
    String factsHref,
    List<Question> facts,
    List<Question> questions,
    List<AnswerLine> answers,
    List<HiddenField> carried,
    String shown,
    String sure,
    CommandOptionFields commandOptions,
    ErrorSummary errors,
    List<EarlierReferral> before,
    List<FamilySection> family) {

  /** An earlier referral that seems to concern the same person or family. */
  public record EarlierReferral(
      String reference, String href, String when, boolean sharesRelative) {}

  /**
   * The questions about the family and household.
   *
   * @param subject the questions about the subject, by detail id
   * @param summary the answers, for the check page
   * @param question the framework's own question about the family, which this section answers
   */
  public record FamilySection(
      Map<String, Question> subject,
      boolean subjectOpen,
      List<RelativeSlot> relatives,
      List<AnswerLine> summary,
      List<Question> question) {

    /** Whether the framework requires the section to be answered. */
    public boolean isRequired() {
      return question.stream().anyMatch(Question::required);
    }
  }

  /** The questions about one relative, which are collapsed until they are needed. */
  public record RelativeSlot(int number, boolean open, Map<String, Question> questions) {}

  /** Returns a copy that lists earlier referrals. */
  ReferralPage withEarlierReferrals(List<EarlierReferral> earlier) {
    return new ReferralPage(
        type,
        into,
        action,
        back,
        rule,
        agencies,
        agencyError,
        known,
        factsHref,
        facts,
        questions,
        answers,
        carried,
        shown,
        sure,
        commandOptions,
        errors,
        earlier,
        family);
  }
}
