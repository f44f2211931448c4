package org.candour.web.cases;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.papers.PlanText;
import org.candour.application.cases.papers.ProposalText;
import org.candour.domain.journal.ActionPlanEvent;
import org.candour.domain.pathway.Step;
import org.candour.domain.pathway.StepItems;
import org.candour.domain.rule.Plural;
import org.candour.domain.rule.Reason;
import org.candour.domain.rule.Sentence;
import org.candour.domain.time.LondonTime;
import org.candour.engine.actions.ProposalAdoption;
import org.candour.engine.assessment.ActionPlan;
import org.candour.engine.assessment.ActionStatus;
import org.candour.engine.assessment.PlanProposals;
import org.candour.engine.assessment.PlanRequirements;
import org.candour.engine.learning.LearningJournal;
import org.candour.engine.learning.ReviewFinding;

/**
 * The recommendations and actions that a step is about, shown on its form.
 *
 * @param missing what must be done before the plan can be agreed
 * @param url the case's Actions and learning tab
 */
public record PlanSummary(String heading, List<String> lines, List<String> missing, String url) {

  /** Returns the summaries, or none if the step neither agrees nor follows up a plan. */
  public static List<PlanSummary> of(CaseView view, String review, Step step) {
    PlanProposals proposals = view.proposals();
    String url = CaseHeader.url(view) + "/actions";
    return Stream.concat(
            ofPlan(view, review, step, proposals, url).stream(),
            view
                .assessment()
                .review(review)
                .flatMap(
                    status -> ofProposals(view, new ProposalAdoption(proposals, status), step, url))
                .stream())
        .toList();
  }

  private static Optional<PlanSummary> ofProposals(
      CaseView view, ProposalAdoption adoption, Step step, String url) {
    List<ProposalText> adopted =
        adoption.proposals().adoptedAt(adoption.review(), step.id()).stream()
            .map(proposal -> ProposalText.of(proposal, adoption.proposals(), view))
            .toList();
    // A step that makes the plan has already given their words.
    List<String> lines =
        step.items().makesPlan()
            ? adopted.stream().map(ProposalText::name).toList()
            : lines(adopted);
    List<String> obstacles =
        adoption.obstacles(
            step,
            PlanRequirements.agreeingOption(step),
            LondonTime.dayOf(view.assessment().about()));
    return lines.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new PlanSummary("Agreeing this adopts these proposals", lines, obstacles, url));
  }

  private static List<PlanSummary> ofPlan(
      CaseView view, String review, Step step, PlanProposals proposals, String url) {
    ActionPlan agreed = view.assessment().plan();
    ActionPlan plan =
        (step.items().makesPlan() ? proposals.draft(agreed) : agreed).ofReview(review);
    if (step.items().makesPlan()) {

      return List.of(
          new PlanSummary(
              Plural.count(plan.latestWordings().size(), "recommendation")
                  + " and "
                  + Plural.count(plan.actions().size(), "action"),
              lines(new PlanText(view, review, agreed.ofReview(review), proposals).all()),
              PlanRequirements.of(step, PlanRequirements.agreeingOption(step), plan).stream()
                  .map(Reason::message)
                  .toList(),
              url));
    }
    if (step.items().isFor(StepItems.ForEach.GOOD_PRACTICE)) {
      List<String> found =
          new LearningJournal(view.history())
              .findings().stream()
                  .filter(
                      finding -> finding.filed().goodPractice() && finding.review().equals(review))
                  .map(ReviewFinding::text)
                  .toList();
      return List.of(new PlanSummary("Good practice that was found", found, List.of(), url));
    }
    if (step.items().reportsOnActions()) {
      LocalDate today = LondonTime.dayOf(view.assessment().about());
      long completed =
          plan.actions().stream()
              .filter(action -> action.state() == ActionStatus.State.ACCEPTED)
              .count();
      List<String> overdue =
          plan.actions().stream()
              .filter(action -> action.isOverdue(today))
              .map(action -> describeOverdue(view, action))
              .toList();
      String heading =
          completed + " of " + Plural.count(plan.actions().size(), "action") + " completed";
      return List.of(new PlanSummary(heading, overdue, List.of(), url));
    }
    return step.items().isFor(StepItems.ForEach.UNCHANGED_RESULT)
        ? List.of(
            new PlanSummary(
                "Practice is unchanged",
                plan.actions().stream().flatMap(action -> unchanged(plan, action)).toList(),
                List.of(),
                url))
        : List.of();
  }

  private static List<String> lines(List<ProposalText> texts) {
    return texts.stream().map(text -> text.name() + ": " + text.paragraph()).toList();
  }

  private static String describeOverdue(CaseView view, ActionStatus action) {
    String agency = action.ownerIn(view.framework().register());
    return "Overdue: " + action.description().displayText() + " (" + agency + ")";
  }

  private static Stream<String> unchanged(ActionPlan plan, ActionStatus action) {
    String recommendation =
        action
            .recommendation()
            .flatMap(plan::recommendation)
            .map(
                found ->
                    "Recommendation: " + Sentence.withFullStop(found.text().displayText()) + " ")
            .orElse("");
    String subject =
        recommendation + "Action: " + Sentence.withFullStop(action.description().displayText());
    return action.impact().checks().stream()
        .reduce((earlier, later) -> later)
        .filter(check -> check.result() == ActionPlanEvent.ImpactChecked.Result.UNCHANGED)
        .map(check -> subject + " The check found: " + check.evidence().displayText())
        .stream();
  }
}
