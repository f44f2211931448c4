package org.candour.web.reviews.actions;

import java.time.LocalDate;
import org.candour.application.common.store.history.PastItem;
import org.candour.application.reviews.actions.ActionView;
import org.candour.application.reviews.actions.ImportedAction;
import org.candour.application.reviews.actions.ListedAction;
import org.candour.domain.journal.ActionPlanEvent;
import org.candour.domain.time.DueDates;
import org.candour.domain.time.LondonTime;
import org.candour.engine.assessment.ActionStatus;
import org.candour.engine.assessment.ActionStatus.State;
import org.candour.engine.summary.ActionSummary;
import org.candour.web.cases.CaseDates;
import org.candour.web.cases.DueLabel;
import org.candour.web.common.Urls;

/**
 * A one-line summary of an action.
 *
 * @param owner the agency and the person responsible
 * @param progress the latest progress report; empty if there is none
 * @param changed what was done and what changed as a result; empty until reported
 * @param recommendation the recommendation that the action addresses; empty if there is none
 * @param moved its first due date and why that changed; empty if it has not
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
    DueLabel tag,
    String progress,
    String changed,
    String recommendation,
    String measure,
    String check,
    String ownership,
    String moved,
    boolean imported) {
  private static final String NO_TASK = "No one has this as a task.";

  static ActionLine of(ListedAction action, LocalDate today) {
    return action instanceof ImportedAction past
        ? imported(past, today)
        : live((ActionView) action, today);
  }

  private static ActionLine imported(ImportedAction action, LocalDate today) {
    PastItem item = action.item();
    PastItem.Progress progress = item.progress();
    DueLabel tag =
        progress
            .due()
            .filter(due -> progress.status().isOpen())
            .map(
                due ->
                    tag(
                        progress.status() == ActionSummary.Status.IN_PROGRESS
                            ? State.UNDER_WAY
                            : State.AGREED,
                        due,
                        today))
            .orElseGet(
                () ->
                    progress.status() == ActionSummary.Status.REPORTED_DONE
                        ? DueLabel.done(progress.status().label())
                        : DueLabel.plain(progress.status().label()));
    return new ActionLine(
        ("Imported action " + item.number()).strip(),
        Urls.inPartnership(action.caller(), "history", action.review().id()) + "#item-" + item.id(),
        action.reference(),
        false,
        "",
        item.text(),
        action.owner(),
        progress.due().map(day -> CaseDates.brief(day, today)).orElse(""),
        tag,
        progress.status().isOpen() ? NO_TASK : "",
        "",
        action.recommendation().orElse(""),
        "",
        action.checkResult(),
        "",
        "",
        true);
  }

  private static ActionLine live(ActionView view, LocalDate today) {
    ActionStatus action = view.action();
    String base = Urls.inPartnership(view.caller(), "cases", view.reference());
    return new ActionLine(
        "Action " + view.number(),
        base + Urls.of("actions", view.number()),
        view.reference(),
        view.inActionLog(),
        view.inCase() ? base : "",
        action.description().displayText(),
        view.ownerName(),
        CaseDates.brief(action.by(), today),
        tag(view, today),
        view.isDone() ? "" : view.latestReport(),
        view.isDone() ? view.latestReport() : "",
        view.recommendation().orElse(""),
        view.measure(),
        view.checkResult(),
        ownership(view),
        action.by().equals(action.dates().first())
            ? ""
            : "First due "
                + CaseDates.brief(action.dates().first(), today)
                + ". Reason for the change: "
                + view.movedBecause(),
        false);
  }

  /** Gives the action's type, and whether its owner has accepted it before starting. */
  private static String ownership(ActionView view) {
    ActionStatus action = view.action();
    if (action.sharedBy().isPresent() && action.state().isOpen()) {
      return "The business unit records its progress until one agency leads it.";
    }
    String acceptance =
        action.acceptedAt().isPresent()
            ? "Accepted by the owner."
            : "Not yet accepted by the owner.";
    return (view.type().map(type -> type.label() + ". ").orElse("")
            + (action.state().isOpen() ? acceptance : ""))
        .strip();
  }

  private static DueLabel tag(ActionView view, LocalDate today) {
    ActionStatus action = view.action();
    if (action.awaitsCheck()) {
      return view.checkDue()
          .map(
              day ->
                  DueDates.hasPassed(day, today)
                      ? DueLabel.late(
                          "Completed. Impact check was due " + CaseDates.brief(day, today))
                      : DueLabel.plain(
                          "Completed. Impact check due " + CaseDates.brief(day, today)))
          .orElse(DueLabel.plain("Completed. Impact check to be booked"));
    }
    return action
        .latestCheck()
        .map(
            check ->
                check.result() == ActionPlanEvent.ImpactChecked.Result.IMPROVED
                    ? DueLabel.done("Impact checked: improved")
                    : DueLabel.attention("Impact checked: unchanged"))
        .orElseGet(() -> tag(action.state(), action.dates().binding(), today));
  }

  private static DueLabel tag(State state, LocalDate by, LocalDate today) {
    DueLabel due = DueLabel.of(LondonTime.endOf(by), LondonTime.startOf(today));
    // The date stands beside the status, which repeats it only when it is near or has passed.
    String when = due.isPlain() ? "" : ". " + due.text();
    return switch (state) {
      case AGREED -> due.isPlain() ? DueLabel.plain(state.displayText()) : due;
      case UNDER_WAY -> new DueLabel("In progress" + when, due.urgency());
      case CANNOT ->
          new DueLabel(
              "Cannot be completed, awaiting sign-off" + when, due.isLate() ? "late" : "soon");
      case DONE ->
          due.isLate()
              ? DueLabel.late(state.displayText() + when)
              : DueLabel.attention(state.displayText());
      case ACCEPTED -> DueLabel.done(state.displayText());
      case GIVEN_UP -> DueLabel.plain(state.displayText());
    };
  }
}
