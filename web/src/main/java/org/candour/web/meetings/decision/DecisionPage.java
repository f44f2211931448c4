package org.candour.web.meetings.decision;

import java.util.List;
import org.candour.domain.form.Option;
import org.candour.web.cases.PlanSummary;
import org.candour.web.cases.steps.EarlierDecision;
import org.candour.web.common.ReasonView;
import org.candour.web.common.form.AnswerLine;
import org.candour.web.common.form.OptionView;
import org.candour.web.common.form.Question;
import org.candour.web.meetings.ChallengeView;
import org.candour.web.reviews.documents.StepDocuments;

/**
 * View model of the stages of a decision: options, questions, votes and the final check.
 *
 * @param chosen the label of the chosen option; empty until there is one
 * @param escalatesTo where a disagreement is escalated; empty if the framework sets no path or
 *     there is no higher level
 */
public record DecisionPage(
    String caseTitle,
    String step,
    String action,
    String back,
    ReasonView rule,
    Background background,
    Readiness readiness,
    List<OptionView> options,
    String chosen,
    Answers answers,
    Votes votes,
    String escalatesTo) {

  /**
   * What the members should know before they decide.
   *
   * @param settles the disagreement that the decision settles; empty for an ordinary decision
   * @param challenges the scrutineer's unanswered challenges in the case
   * @param notAnswered warnings about outstanding returns
   * @param earlier the decisions that this one responds to
   * @param tests the review criteria, with their findings
   */
  public record Background(
      String settles,
      List<ChallengeView> challenges,
      List<String> notAnswered,
      List<EarlierDecision> earlier,
      List<PlanSummary> plan,
      StepDocuments documents,
      List<AnswerLine> tests) {}

  /**
   * Whether the decision can be made now.
   *
   * @param outstanding what must be recorded at the meeting first
   * @param quorum the quorum status, as text
   * @param refused why the procedure does not allow it
   * @param asksWhy whether to ask why the procedure is not followed
   */
  public record Readiness(
      List<String> outstanding,
      String quorum,
      boolean quorate,
      List<ReasonView> refused,
      boolean asksWhy) {}

  /**
   * The questions of the chosen option.
   *
   * @param adoptable the reports without effect that this decision may adopt
   * @param lines the answers, for checking
   */
  public record Answers(List<Question> questions, List<Option> adoptable, List<AnswerLine> lines) {}

  /**
   * The votes.
   *
   * @param withoutVote why each member who is present but has no vote has none
   * @param lines the votes cast, for checking
   */
  public record Votes(
      String rule, List<Ballot> ballots, List<String> withoutVote, List<AnswerLine> lines) {}

  /** One voter's field. */
  public record Ballot(String name, String label, String seat) {}
}
