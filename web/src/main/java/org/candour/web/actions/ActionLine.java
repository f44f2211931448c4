package org.candour.web.actions;

import java.time.LocalDate;
import org.candour.casework.actions.ActionView;
import org.candour.engine.actions.ActionStanding;
import org.candour.engine.actions.ActionStanding.State;
import org.candour.time.Civil;
import org.candour.web.shared.Addresses;
import org.candour.web.shared.Badge;

/**
 * A one-line summary of an action.
 *
 * @param owner the agency and the person responsible
 * @param progress the latest progress report; empty if there is none
 * @param changed what was done and what changed as a result; empty until reported
 * @param recommendation the recommendation that the action addresses; empty if there is none
 */
public record ActionLine(
    String name,
    String href,
    String reference,
    String caseHref,
    String what,
    String owner,
    String day,
    Badge badge,
    String progress,
    String changed,
    String recommendation,
    String type) {

  static ActionLine of(ActionView view, LocalDate today) {
    ActionStanding its = view.action();
    String base =
        Addresses.of("p", view.caller().who().partnership().value(), "cases", view.reference());
    return new ActionLine(
        "Action " + view.number(),
        base + Addresses.of("actions", view.number()),
        view.reference(),
        view.inCase() ? base : "",
        its.what().words(),
        view.whose(),
        Civil.words(its.by()),
        badge(its.state(), its.by(), today),
        view.isDone() ? "" : view.lastSaid(),
        view.isDone() ? view.lastSaid() : "",
        view.recommendation().orElse(""),
        view.came().stream().findFirst().orElse(""));
  }

  static Badge badge(State state, LocalDate by, LocalDate today) {
    if (!state.isOpen()) {
      return new Badge(state.waits() ? Badge.Look.RISK : Badge.Look.DONE, state.words());
    }
    Badge due = Badge.due(Civil.endOf(by), Civil.startOf(today));
    return state == State.UNDER_WAY ? new Badge(due.look(), "Under way. " + due.words()) : due;
  }
}
