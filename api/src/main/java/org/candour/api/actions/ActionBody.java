package org.candour.api.actions;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.candour.api.json.JsonBody;
import org.candour.casework.actions.ActionView;
import org.candour.criteria.Value;
import org.candour.engine.actions.ActionStanding;
import org.candour.tenancy.PersonId;
import org.candour.time.When;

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
public record ActionBody(
    String reference,
    String action,
    Value what,
    Optional<String> recommendation,
    String review,
    String agency,
    String agencyName,
    Optional<PersonId> person,
    LocalDate by,
    ActionStanding.State state,
    boolean reports,
    List<String> evidence,
    List<SaidBody> said)
    implements JsonBody {

  /**
   * A progress report or a response to one.
   *
   * @param place the sequence number of its journal entry
   * @param came the action's resulting state
   */
  public record SaidBody(
      long place, When when, String by, ActionStanding.State came, Optional<Value> text) {}

  static ActionBody of(ActionView view) {
    ActionStanding its = view.action();
    return new ActionBody(
        view.reference(),
        its.action(),
        its.what(),
        view.recommendation(),
        its.review(),
        its.agency(),
        view.owner(),
        its.person(),
        its.by(),
        its.state(),
        view.reports(),
        view.evidence(),
        its.said().stream()
            .map(
                one ->
                    new SaidBody(
                        one.place(), one.when(), view.name(one.by()), one.came(), one.text()))
            .toList());
  }
}
