package org.candour.web.reviews.actions;

import java.time.LocalDate;
import org.candour.application.reviews.actions.ActionView;
import org.candour.domain.journal.ActionPlanEvent;
import org.candour.domain.time.LondonTime;
import org.candour.engine.assessment.ActionStatus;
import org.candour.engine.assessment.ActionStatus.State;
import org.candour.web.common.Badge;
import org.candour.web.common.Urls;

/**
 * A one-line summary of an action.
 *
 * @param owner the agency and the person responsible
 * @param progress the latest progress report; empty if there is none
 * @param changed what was done and what changed as a result; empty until reported
 * @param recommendation the recommendation that the action addresses; empty if there is none
 * @param check the result of its impact check; empty if there is none
 */
public record ActionLine(
    String name,
    String href,
    String reference,
    boolean inActionLog,
    String caseHref,
    String description,
    String owner,
    String day,
    Badge badge,
    String progress,
    String changed,
    String recommendation,
    String type,
    String measure,
    String check,
    String ownership) {

  static ActionLine of(ActionView view, LocalDate today) {
    ActionStatus action = view.action();
    String base =
        Urls.of("p", view.caller().user().partnership().value(), "cases", view.reference());
    return new ActionLine(
        "Action " + view.number(),
        base + Urls.of("actions", view.number()),
        view.reference(),
        view.inActionLog(),
        view.inCase() ? base : "",
        action.description().displayText(),
        view.ownerName(),
        LondonTime.format(action.by()),
        badge(view, today),
        view.isDone() ? "" : view.latestReport(),
        view.isDone() ? view.latestReport() : "",
        view.recommendation().orElse(""),
        view.origin().stream().findFirst().orElse(""),
        view.measure(),
        view.checkResult(),
        ownership(view));
  }

  /** Gives the action's type, and whether its owner has accepted it before starting. */
  private static String ownership(ActionView view) {
    ActionStatus action = view.action();
    String acceptance =
        action.acceptedAt().isPresent()
            ? "Accepted by the owner."
            : "Not yet accepted by the owner.";
    return (view.type().map(type -> type.label() + ". ").orElse("")
            + (action.state().isOpen() ? acceptance : ""))
        .strip();
  }

  private static Badge badge(ActionView view, LocalDate today) {
    ActionStatus action = view.action();
    if (action.awaitsCheck()) {
      return view.checkDue()
          .map(
              day ->
                  new Badge(
                      today.isAfter(day) ? Badge.Look.OVER : Badge.Look.TRACK,
                      "Completed. Impact check "
                          + (today.isAfter(day) ? "was due " : "due ")
                          + LondonTime.format(day)))
          .orElse(new Badge(Badge.Look.TRACK, "Completed. Impact check to be booked"));
    }
    return action
        .latestCheck()
        .map(
            check ->
                check.result() == ActionPlanEvent.ImpactChecked.Result.IMPROVED
                    ? new Badge(Badge.Look.DONE, "Impact checked: improved")
                    : new Badge(Badge.Look.RISK, "Impact checked: unchanged"))
        .orElseGet(() -> badge(action.state(), action.by(), today));
  }

  static Badge badge(State state, LocalDate by, LocalDate today) {
    if (!state.isOpen()) {
      return new Badge(state.waits() ? Badge.Look.RISK : Badge.Look.DONE, state.displayText());
    }
    Badge due = Badge.due(LondonTime.endOf(by), LondonTime.startOf(today));
    return state == State.UNDER_WAY ? new Badge(due.look(), "In progress. " + due.text()) : due;
  }
}
