package org.candour.web.cases;

import java.util.List;
import java.util.stream.Stream;
import org.candour.application.cases.CaseView;
import org.candour.domain.journal.ActionPlanEvent;
import org.candour.domain.pathway.Step;
import org.candour.domain.pathway.StepItems;
import org.candour.domain.rule.Plural;
import org.candour.domain.rule.Reason;
import org.candour.domain.rule.Sentence;
import org.candour.domain.tenancy.PersonNames;
import org.candour.domain.time.LondonTime;
import org.candour.engine.assessment.ActionPlan;
import org.candour.engine.assessment.ActionStatus;
import org.candour.engine.assessment.PlanRequirements;
import org.candour.engine.text.FrameworkNames;

/**
 * The recommendations and actions that a step is about, shown on its form.
 *
 * @param missing what must be done before the plan can be agreed
 * @param url the case's Actions tab
 */
public record PlanSummary(String heading, List<String> lines, List<String> missing, String url) {

  /** Returns the summary, or none if the step neither agrees nor follows up a plan. */
  public static List<PlanSummary> of(CaseView view, String review, Step step) {
    ActionPlan plan = view.assessment().plan().ofReview(review);
    String url = CaseHeader.url(view.caller(), view.reference()) + "/actions";
    if (step.items().makesPlan()) {
      return List.of(
          new PlanSummary(
              count(plan.recommendations().size(), "recommendation")
                  + " and "
                  + count(plan.actions().size(), "action"),
              List.of(),
              PlanRequirements.of(step, PlanRequirements.agreeingOption(step), plan).stream()
                  .map(Reason::message)
                  .toList(),
              url));
    }
    if (step.items().reportsOnActions()) {
      return List.of(
          new PlanSummary(
              plan.actions().stream()
                      .filter(action -> action.state() == ActionStatus.State.ACCEPTED)
                      .count()
                  + " of "
                  + count(plan.actions().size(), "action")
                  + " completed",
              plan.actions().stream()
                  .filter(action -> action.isOverdue(LondonTime.dayOf(view.assessment().about())))
                  .map(
                      action ->
                          "Overdue: "
                              + action.description().displayText()
                              + " ("
                              + action
                                  .person()
                                  .map(person -> PersonNames.nameOf(view.names(), person) + ", ")
                                  .orElse("")
                              + FrameworkNames.agency(view.framework(), action.agency())
                              + ")")
                  .toList(),
              List.of(),
              url));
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

  private static Stream<String> unchanged(ActionPlan plan, ActionStatus action) {
    return action.impact().checks().stream()
        .reduce((earlier, later) -> later)
        .filter(check -> check.result() == ActionPlanEvent.ImpactChecked.Result.UNCHANGED)
        .map(
            check ->
                action
                        .recommendation()
                        .flatMap(plan::recommendation)
                        .map(
                            found ->
                                "Recommendation: "
                                    + Sentence.withFullStop(found.text().displayText())
                                    + " ")
                        .orElse("")
                    + "Action: "
                    + Sentence.withFullStop(action.description().displayText())
                    + " The check found: "
                    + check.evidence().displayText())
        .stream();
  }

  private static String count(int number, String noun) {
    return Plural.count(number, noun);
  }
}
