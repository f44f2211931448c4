package org.candour.engine.summary;

import java.time.LocalDate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.candour.domain.journal.ActionPlanEvent;
import org.candour.domain.journal.ActionPlanEvent.RecommendationAnswered.Response;
import org.candour.domain.journal.ProposalEvent;
import org.candour.engine.assessment.ActionPlan;
import org.candour.engine.assessment.ActionStatus;
import org.candour.engine.assessment.Rewordings;
import org.candour.engine.validation.KnownEntry;

/** Summarises a case's recommendations and actions, with each change on the day it happened. */
record PlanSummariser(List<KnownEntry> entries) {

  List<RecommendationSummary> recommendations(ActionPlan plan, String review) {
    return plan.latestWordings().stream()
        .filter(each -> each.review().equals(review))
        .map(
            each ->
                new RecommendationSummary(
                    each.recommendation(),
                    dayOf(entry -> entry.sequence() == each.firstMade()).orElseThrow(),
                    each.answer()
                        .filter(answer -> answer.response() == Response.NOT_ACCEPTED)
                        .flatMap(answer -> dayOf(entry -> entry.event().equals(answer)))))
        .toList();
  }

  private Optional<LocalDate> dayOf(Predicate<KnownEntry> wanted) {
    return entries.stream()
        .filter(wanted)
        .reduce((earlier, later) -> later)
        .map(entry -> entry.happened().day());
  }

  /** Returns every action by its id. */
  Map<String, ActionSummary> actions() {
    List<KnownEntry> ofPlan =
        entries.stream()
            .filter(
                entry ->
                    entry.event() instanceof ActionPlanEvent
                        || entry.event() instanceof ProposalEvent.ProposalAdopted)
            .toList();
    Map<String, ActionSummary> actions = new HashMap<>();
    Rewordings rewordings = Rewordings.in(ofPlan);
    for (LocalDate day :
        ofPlan.stream().map(entry -> entry.happened().day()).distinct().sorted().toList()) {
      ActionPlan plan =
          ActionPlan.of(ofPlan.stream().filter(e -> !e.happened().day().isAfter(day)).toList());
      for (ActionStatus action : plan.actions()) {
        Optional<ActionSummary> before = Optional.ofNullable(actions.get(action.action()));
        ActionSummary after = summary(action, rewordings, day, before);
        if (before.filter(after::hasValuesOf).isEmpty()) {
          actions.put(action.action(), after);
        }
      }
    }
    return actions;
  }

  private Optional<LocalDate> doneOn(ActionStatus action, ActionStatus.Update report) {
    ActionStatus.Update signOff = action.updates().get(action.updates().size() - 1);
    return entries.stream()
        .filter(entry -> entry.sequence() == report.sequence())
        .map(entry -> (ActionPlanEvent.ActionReported) entry.event())
        .findFirst()
        .flatMap(reported -> reported.doneOn(signOff.when().day()));
  }

  private ActionSummary summary(
      ActionStatus action, Rewordings rewordings, LocalDate day, Optional<ActionSummary> before) {
    ActionSummary.Status status =
        switch (action.state()) {
          case AGREED -> ActionSummary.Status.NOT_STARTED;
          case CANNOT -> ActionSummary.Status.CLOSURE_REQUESTED;
          case UNDER_WAY -> ActionSummary.Status.IN_PROGRESS;
          case DONE -> ActionSummary.Status.AWAITING_SIGN_OFF;
          case ACCEPTED -> ActionSummary.Status.COMPLETED;
          case GIVEN_UP -> ActionSummary.Status.CLOSED;
        };
    return new ActionSummary(
        action.action(),
        false,
        action.recommendation().map(rewordings::latest),
        action.agency(),
        Optional.of(action.dates()),
        status,
        action
            .outcome()
            .filter(report -> status == ActionSummary.Status.COMPLETED)
            .flatMap(report -> doneOn(action, report)),
        action.impact().checks().stream()
            .reduce((earlier, later) -> later)
            .map(check -> new ActionSummary.Effect(check.result(), check.when().day())),
        day,
        before);
  }
}
