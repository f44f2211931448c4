package org.candour.deploy.simulation;

import java.util.List;
import java.util.Optional;
import org.candour.application.common.command.ActionCommand;
import org.candour.application.common.command.ActionReportCommand;
import org.candour.application.common.command.TenantUser;
import org.candour.domain.form.Option;
import org.candour.domain.journal.ActionPlanEvent;
import org.candour.domain.pathway.PlanRules;
import org.candour.domain.pathway.Step;
import org.candour.domain.pathway.StepItems;
import org.candour.engine.assessment.ActionPlan;
import org.candour.engine.assessment.ActionStatus;
import org.candour.engine.assessment.PlanRequirements;

/** Plans the actions that follow a review, carries them out and checks their impact. */
record ActionWork(Visit visit) {

  /** Adds the recommendation and action that the step agrees, if the review lacks them. */
  void plan(String option) {
    Step step = visit.step();
    if (!step.items().makesPlan()) {
      return;
    }
    if (!visit.view().caller().inBusinessUnit()) {
      // Only the business unit records a plan, so the task's owner asks it to.
      new ActionWork(
              new Visit(
                      visit.world(),
                      visit.plot(),
                      visit.world().cast().manager(),
                      visit.view(),
                      visit.task())
                  .reloaded())
          .plan(option);
      return;
    }
    String review = visit.task().review();
    ActionPlan plan = visit.reloaded().view().assessment().plan().ofReview(review);
    if (plan.recommendations().isEmpty() && PlanRequirements.agrees(step, option)) {
      plan =
          visit
              .execute(
                  new ActionCommand.AgreeActions(
                      review,
                      Optional.empty(),
                      Optional.empty(),
                      Optional.of(Answers.TEXT),
                      List.of(),
                      Optional.of(Answers.TEXT)))
              .assessment()
              .plan()
              .ofReview(review);
    }
    if (step.items().fills(StepItems.Makes.ACTIONS)) {
      for (ActionPlan.Recommendation recommendation : plan.unanswered()) {
        ActionCommand.AgreeActions.Agreed agreed = action();
        List<ActionStatus> all =
            visit
                .execute(
                    new ActionCommand.AgreeActions(
                        review,
                        Optional.empty(),
                        Optional.of(recommendation.recommendation()),
                        Optional.empty(),
                        List.of(agreed)))
                .assessment()
                .plan()
                .actions();
        visit
            .world()
            .tally()
            .agreed(
                visit.reference(),
                all.get(all.size() - 1).action(),
                new TalliedAction(agreed.agency(), visit.today(), agreed.by()));
      }
    }
  }

  private ActionCommand.AgreeActions.Agreed action() {
    String agency = visit.dice().pick(visit.world().cast().agencies());
    List<Option> types = PlanRules.actionTypesOf(visit.review().type());
    return new ActionCommand.AgreeActions.Agreed(
        Answers.TEXT,
        agency,
        Optional.of(visit.world().cast().contacts(agency).get(0)),
        visit.today().plusMonths(2),
        Optional.of(Answers.TEXT),
        types.isEmpty() ? Optional.empty() : Optional.of(visit.dice().pick(types).id()));
  }

  /** Does a duty that is recorded on the page of each action. */
  String perform() {
    boolean checks = visit.step().items().isFor(StepItems.ForEach.COMPLETED_ACTION);
    for (ActionStatus action : visit.view().assessment().plan().actions()) {
      if (checks && action.awaitsCheck()) {
        ActionPlanEvent.ImpactChecked.Result result =
            visit.plot().setback()
                ? ActionPlanEvent.ImpactChecked.Result.UNCHANGED
                : ActionPlanEvent.ImpactChecked.Result.IMPROVED;
        visit.execute(
            new ActionCommand.RecordImpact(
                action.action(), result, Answers.TEXT, Optional.empty()));
        visit
            .world()
            .tally()
            .action(visit.reference(), action.action())
            .checked(visit.today(), result);
      } else if (!checks && action.state().isOpen() && action.acceptedAt().isEmpty()) {
        report(
            visit.world(),
            visit.view().caller().inBusinessUnit() ? visit.user() : ownerOf(visit.world(), action),
            visit.reference(),
            action,
            ActionPlanEvent.ActionReported.Progress.COMMITTED);
      }
    }
    return checks ? "impact checked" : "accepted";
  }

  static TenantUser ownerOf(World world, ActionStatus action) {
    Cast cast = world.cast();
    return cast.user(
        action
            .person()
            .filter(cast.everyone()::contains)
            .orElseGet(() -> cast.contacts(action.agency()).get(0)));
  }

  /** Its owner reports on an action, or the business unit answers that report. */
  static String advance(
      World world, Plot plot, TenantUser user, String reference, ActionStatus action) {
    TalliedAction tallied = world.tally().action(reference, action.action());
    if (action.state().isOpen()) {
      ActionPlanEvent.ActionReported.Progress progress =
          world.dice().oneIn(6)
              ? ActionPlanEvent.ActionReported.Progress.CANNOT
              : ActionPlanEvent.ActionReported.Progress.DONE;
      report(world, user, reference, action, progress);
      tallied.reported =
          progress == ActionPlanEvent.ActionReported.Progress.DONE
              ? TalliedAction.State.DONE
              : TalliedAction.State.DROPPED;
      return progress.name();
    }
    boolean accepts = !plot.setback();
    Attempts.submit(
        options ->
            world
                .casework()
                .cases()
                .execute(
                    user,
                    reference,
                    new ActionCommand.AnswerAction(
                        action.action(), accepts, Optional.of(Answers.TEXT)),
                    options));
    if (accepts) {
      tallied.became(tallied.reported, world.clock().today());
    }
    return accepts ? "accepted" : "sent back";
  }

  private static void report(
      World world,
      TenantUser user,
      String reference,
      ActionStatus action,
      ActionPlanEvent.ActionReported.Progress progress) {
    Attempts.submit(
        options ->
            world
                .casework()
                .actions()
                .report(
                    user,
                    reference,
                    new ActionReportCommand.ReportAction(action.action(), progress, Answers.TEXT),
                    options));
  }
}
