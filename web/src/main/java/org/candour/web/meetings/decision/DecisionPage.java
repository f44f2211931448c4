package org.candour.web.meetings.decision;

import java.util.List;
import org.candour.web.cases.PlanSummary;
import org.candour.web.cases.steps.EarlierDecision;
import org.candour.web.common.ReasonView;
import org.candour.web.common.form.AnswerLine;
import org.candour.web.common.form.CommandOptionFields;
import org.candour.web.common.form.ErrorSummary;
import org.candour.web.common.form.FormData.HiddenField;
import org.candour.web.common.form.OptionView;
import org.candour.web.common.form.Question;
import org.candour.web.meetings.ChallengeView;
import org.candour.web.reviews.documents.StepDocuments;

/**
 * View model of the stages of a decision: options, questions, votes and the final check.
 *
 * @param quorum the quorum status, as text
 * @param settles the disagreement that it settles; empty for an ordinary decision
 * @param challenges the scrutineer's unanswered challenges in the case
 * @param earlier the decisions that this one responds to
 * @param withoutVote why each member who is present but has no vote has none
 * @param adoptable the reports without effect that this decision may adopt
 * @param ladder where a disagreement is escalated; empty if the framework sets no path or there is
 *     no higher level
 */
public record DecisionPage(
    String reference,
    String caseTitle,
    String step,
    String action,
    String back,
    ReasonView rule,
    List<String> outstanding,
    String quorum,
    boolean quorate,
    String settles,
    List<ChallengeView> challenges,
    List<String> notAnswered,
    List<EarlierDecision> earlier,
    List<PlanSummary> plan,
    StepDocuments documents,
    List<ReasonView> refused,
    List<OptionView> options,
    String chosen,
    String chosenId,
    String basis,
    List<Question> questions,
    List<AnswerLine> tests,
    List<Ballot> ballots,
    List<String> withoutVote,
    String voting,
    String votesError,
    List<Question.Pick> adoptable,
    String ladder,
    String reason,
    String reasonError,
    List<AnswerLine> answers,
    List<AnswerLine> votes,
    List<HiddenField> carried,
    CommandOptionFields commandOptions,
    ErrorSummary errors) {
  /** One voter's field. */
  public record Ballot(String name, String label, String sub, String cast) {}
}
