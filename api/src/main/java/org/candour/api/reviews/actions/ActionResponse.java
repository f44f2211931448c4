package org.candour.api.reviews.actions;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.candour.api.common.json.JsonResponse;
import org.candour.application.reviews.actions.ActionView;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Option;
import org.candour.domain.journal.ActionPlanEvent;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.EventTime;
import org.candour.engine.assessment.ActionImpact;
import org.candour.engine.assessment.ActionStatus;
import org.candour.engine.assessment.TimeRequest;

/**
 * An action as visible to the caller.
 *
 * @param recommendation the text of the recommendation it addresses, if the caller has access to
 *     the case
 * @param person the responsible person; absent if the agency is to choose one
 * @param by the due date
 * @param reports whether the caller may report progress
 * @param evidence the names of attached files
 */
public record ActionResponse(
    String reference,
    String action,
    Value what,
    Optional<String> recommendation,
    String review,
    String agency,
    String agencyName,
    Optional<PersonId> person,
    LocalDate by,
    ActionStatus.State state,
    boolean reports,
    List<String> evidence,
    List<ActionUpdateResponse> said,
    Optional<Value> measure,
    boolean awaitsCheck,
    Optional<LocalDate> checkDue,
    Optional<Value> checkMethod,
    List<ImpactCheckResponse> checks,
    Optional<String> type,
    boolean committed,
    LocalDate firstDue,
    LocalDate overdueAfter,
    Optional<Value> movedBecause,
    Optional<LocalDate> moreTimeUntil)
    implements JsonResponse {

  /** The result of a check of whether practice changed. */
  public record ImpactCheckResponse(
      long place, EventTime when, ActionPlanEvent.ImpactChecked.Result result, Value evidence) {}

  /**
   * A progress report or a response to one.
   *
   * @param place the sequence number of its journal entry
   * @param came the action's resulting state
   */
  public record ActionUpdateResponse(
      long place, EventTime when, String by, ActionStatus.State came, Optional<Value> text) {}

  static ActionResponse of(ActionView view) {
    ActionStatus action = view.action();
    return new ActionResponse(
        view.reference(),
        action.action(),
        action.description(),
        view.recommendation(),
        action.review(),
        action.agency(),
        view.owner(),
        action.person(),
        action.by(),
        action.state(),
        view.isReporter(),
        view.evidence(),
        action.updates().stream()
            .map(
                update ->
                    new ActionUpdateResponse(
                        update.sequence(),
                        update.when(),
                        view.name(update.by()),
                        update.resultingState(),
                        update.text()))
            .toList(),
        action.impact().measure(),
        action.awaitsCheck(),
        view.checkDue(),
        action.impact().booking().flatMap(ActionImpact.Booking::method),
        action.impact().checks().stream()
            .map(
                check ->
                    new ImpactCheckResponse(
                        check.sequence(), check.when(), check.result(), check.evidence()))
            .toList(),
        view.type().map(Option::id),
        action.acceptedAt().isPresent(),
        action.dates().first(),
        action.dates().binding(),
        action.movedBecause(),
        action.pendingTimeRequest().map(TimeRequest::until));
  }
}
