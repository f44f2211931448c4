package org.candour.web.cases.referral;

import java.util.List;
import java.util.Map;
import org.candour.web.common.ReasonView;
import org.candour.web.common.form.AnswerLine;
import org.candour.web.common.form.Question;

/**
 * View model of the referral form.
 *
 * @param caseTitle the case that gets another review; empty if the referral opens a new case
 * @param family the family and household; none if the form does not ask about them
 */
public record ReferralPage(
    String type,
    String caseTitle,
    String action,
    String back,
    ReasonView rule,
    ReferrerSection referrer,
    CaseDetails details,
    List<Question> questions,
    List<FamilySection> family) {

  /**
   * The questions about who is referring.
   *
   * @param own whether a person without an account gives their own details
   * @param onBehalf whether the user may give another person's
   */
  public record ReferrerSection(List<Question.Pick> agencies, boolean own, boolean onBehalf) {}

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

  /**
   * The questions about the family and household.
   *
   * @param subject the questions about the subject, by detail id
   * @param question the framework's own question about the family, which this section answers
   */
  public record FamilySection(
      Map<String, Question> subject,
      boolean subjectOpen,
      List<RelativeSlot> relatives,
      List<Question> question) {

    /** Whether the framework requires the section to be answered. */
    public boolean isRequired() {
      return question.stream().anyMatch(Question::required);
    }
  }

  /** The questions about one relative, which are collapsed until they are needed. */
  public record RelativeSlot(
      int number,
      boolean open,
      Map<String, Question> questions,
      List<Question> whose,
      SubjectQuestions subject) {}

  /**
   * The questions for a relative who is also a subject.
   *
   * @param checkbox the name of the control that makes them one
   * @param dates those that are the first subject's if they are left blank
   */
  public record SubjectQuestions(
      String checkbox,
      boolean open,
      List<Question> own,
      List<Question> dates,
      boolean needsDateOfDeath) {}
}
