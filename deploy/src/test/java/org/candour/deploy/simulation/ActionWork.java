package org.candour.deploy.simulation;

import java.util.List;
import java.util.Optional;
import org.candour.application.common.command.ActionCommand;
import org.candour.application.common.command.TenantUser;
import org.candour.domain.form.Option;
import org.candour.domain.journal.ActionPlanEvent;
import org.candour.domain.journal.ActionPlanEvent.ActionReported.Progress;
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
      new ActionWork(visit.by(visit.world().manager())).plan(option);
      return;
    }
    String review = visit.task().review();
    ActionPlan plan = visit.reloaded().view().assessment().plan().ofReview(review);
    if (plan.recommendations().isEmpty() && PlanRequirements.agrees(step, option)) {
      plan =
          visit
              .execute(recommend(review, Answers.TEXT, List.of()))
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
                new TalliedAction(agreed.agency(), visit.today(), agreed.dueOn()));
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
        visit
            .world()
            .report(
                visit.view().caller().inBusinessUnit()
                    ? visit.user()
                    : ownerOf(visit.world(), action),
                visit.reference(),
                action.action(),
                Progress.COMMITTED);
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
            .orElseGet(() -> cast.defaultOwner(action.agency())));
  }

  /** Its owner reports on an action, or the business unit answers that report. */
  static String advance(
      World world, Plot plot, TenantUser user, String reference, ActionStatus action) {
    TalliedAction tallied = world.tally().action(reference, action.action());
    if (action.state().isOpen()) {
      Progress progress = world.dice().oneIn(6) ? Progress.CANNOT : Progress.DONE;
      world.report(user, reference, action.action(), progress);
      tallied.reported =
          progress == Progress.DONE ? TalliedAction.State.DONE : TalliedAction.State.DROPPED;
      return progress.name();
    }
    boolean accepts = !plot.setback();
    world.execute(
        user,
        reference,
        new ActionCommand.AnswerAction(action.action(), accepts, Optional.of(Answers.TEXT)));
    if (accepts) {
      tallied.became(tallied.reported, world.clock().today());
    }
    return accepts ? "accepted" : "sent back";
  }

  static ActionCommand recommend(
      String review, String wording, List<ActionCommand.AgreeActions.Agreed> actions) {
    return new ActionCommand.AgreeActions(
        review,
        Optional.empty(),
        Optional.empty(),
        Optional.of(wording),
        actions,
        Optional.of(Answers.TEXT));
  }
}
