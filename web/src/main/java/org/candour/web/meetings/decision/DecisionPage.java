package org.candour.web.meetings.decision;

import java.util.List;
import org.candour.domain.form.Option;
import org.candour.web.cases.EarlierDecision;
import org.candour.web.cases.PlanSummary;
import org.candour.web.cases.steps.OptionalDecisionQuestions;
import org.candour.web.common.ReasonView;
import org.candour.web.common.form.AnswerLine;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.OptionView;
import org.candour.web.common.form.Question;
import org.candour.web.reviews.documents.StepDocuments;

/**
 * View model of the decision on a meeting's open case.
 *
 * @param escalatesTo where a disagreement is escalated; empty if the framework sets no path or
 *     there is no higher level
 * @param sources the rules behind the decision and its questions
 */
public record DecisionPage(
    Background background,
    Readiness readiness,
    List<OptionView> options,
    Questions questions,
    Votes votes,
    Agreement agreement,
    String escalatesTo,
    List<ReasonView> sources) {

  /**
   * What the members should know before they decide.
   *
   * @param settles the disagreement that the decision settles; empty for an ordinary decision
   * @param notAnswered warnings about outstanding returns
   * @param stillOpen the fact checks and questions that are waiting for agencies
   * @param earlier the decisions that this one responds to
   * @param tests the review criteria, with what the case details say of each
   */
  public record Background(
      String settles,
      List<String> guidance,
      List<String> notAnswered,
      List<String> stillOpen,
      List<EarlierDecision> earlier,
      List<PlanSummary> plan,
      List<String> familyViews,
      StepDocuments documents,
      List<AnswerLine> tests,
      boolean severalSubjects) {}

  /**
   * Whether the decision can be made now.
   *
   * @param refused why the procedure does not allow it
   * @param asksWhy whether to ask why the procedure is not followed
   * @param offersReport whether to offer to record a decision that broke the rules
   * @param absent the recommended partners who are not present, in words; empty if there are none
   */
  public record Readiness(
      List<ReasonView> refused, boolean asksWhy, boolean offersReport, String absent) {}

  /**
   * The step's questions, in the order of the page.
   *
   * @param criteria the questions of yes or no with which the step begins
   * @param others the reasons, then the rest
   * @param fromRecord those that start with an answer from the record
   * @param suggestions those answers, which the form sends back to show that they were not edited
   */
  public record Questions(
      List<Question> criteria,
      List<Asked> others,
      List<Question> fromRecord,
      List<FormData.HiddenField> suggestions,
      OptionalDecisionQuestions.View optional) {
    public boolean hasErrorFromRecord() {
      return fromRecord.stream().anyMatch(question -> !question.error().isEmpty());
    }
  }

  /**
   * A question, with the outcomes for which it is asked.
   *
   * @param outcomes their positions among the options, from 1; none if it is always asked
   * @param onlyFor their labels, in words
   */
  public record Asked(Question question, List<Integer> outcomes, String onlyFor) {}

  /**
   * The votes.
   *
   * @param counted whether each voter casts a ballot; otherwise only dissent is recorded
   * @param withoutVote why each member who is present but has no vote has none
   */
  public record Votes(
      boolean counted,
      String rule,
      List<Ballot> ballots,
      List<Option> voters,
      List<String> withoutVote) {}

  /**
   * What dissent does to the decision.
   *
   * @param needed whether one dissenter prevents it
   * @param lacking whether such a dissenter is selected on the form
   */
  public record Agreement(boolean needed, boolean lacking) {}

  /** One voter's field. */
  public record Ballot(String name, String label, String seat) {}
}
