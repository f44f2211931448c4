package org.candour.application.reviews.actions;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.application.cases.CaseView;
import org.candour.application.common.request.Caller;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Option;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.tenancy.PersonNames;
import org.candour.engine.assessment.ActionStatus;
import org.candour.engine.assessment.ActionStatus.State;

/**
 * An action as shown to a user.
 *
 * @param caller the viewer, with their roles in the partnership
 * @param inActionLog whether the reference is that of an action log
 * @param inCase whether the viewer has access to the action's case
 * @param owner the name of the responsible agency
 * @param assignee the responsible person; empty if they have left with the action still open
 * @param recommendation the text of the recommendation it responds to; empty without case access
 * @param origin the names of the originating review and step
 * @param evidence the names of the attached files
 * @param isReporter whether the viewer may report progress
 * @param names the names of the people it mentions, by person id
 * @param checkDue the date of the impact check that it awaits
 */
public record ActionView(
    Caller caller,
    String reference,
    boolean inActionLog,
    boolean inCase,
    ActionStatus action,
    String owner,
    Optional<PersonId> assignee,
    Optional<String> recommendation,
    List<String> origin,
    List<String> evidence,
    boolean isReporter,
    Map<String, String> names,
    Optional<LocalDate> checkDue,
    Optional<Option> type)
    implements ListedAction {

  public ActionView {
    origin = List.copyOf(origin);
    evidence = List.copyOf(evidence);
    names = Map.copyOf(names);
  }

  /** Whether the reader of a case looks after its recommendations and actions. */
  public static boolean canManagePlan(CaseView view) {
    return view.caller().canManageCases() && !view.assessment().reviews().isEmpty();
  }

  /**
   * Like {@link #canManagePlan}, but false if the partnership is closed or the case was opened by
   * mistake.
   */
  public static boolean canAddTo(CaseView view) {
    return canManagePlan(view) && !view.caller().closed() && view.assessment().mistake().isEmpty();
  }

  public boolean canReport() {
    return isReporter && !caller.closed();
  }

  /** Whether the viewer is its owner, rather than the business unit reporting for the owner. */
  public boolean isOwner() {
    return !caller.inBusinessUnit()
        && !caller.scrutineer()
        && caller.agencies().contains(action.agency());
  }

  public boolean canAskForTime() {
    return canReport() && isOwner();
  }

  /** Whether the viewer may attach evidence, which its owner can do until it is signed off. */
  public boolean canAttach() {
    return inCase
        && !caller.closed()
        && action.state().isOutstanding()
        && (isOwner() || caller.inBusinessUnit());
  }

  /** Whether the viewer may set its measure and record its impact. */
  public boolean canManage() {
    return caller.canChangeCases();
  }

  public boolean canAccept() {
    return canManage() && action.state().waits();
  }

  public boolean canReopen() {
    return canManage() && !action.state().isOpen();
  }

  /** Whether the viewer may change its owner and due date. */
  public boolean canChange() {
    return canManage() && action.state().isOpen();
  }

  /** Returns a person's display name. */
  public String name(PersonId person) {
    return PersonNames.nameOf(names, person);
  }

  /** Returns the owning agency, preceded by the responsible person if there is one. */
  public String ownerName() {
    return assignee.map(person -> name(person) + ", ").orElse("") + owner;
  }

  /**
   * Returns the latest progress report, or the outcome once the action is done. Empty if there is
   * none.
   */
  public String latestReport() {
    return (isDone() ? action.outcome() : action.progress())
        .flatMap(ActionStatus.Update::text)
        .map(text -> text.displayText())
        .orElse("");
  }

  /** Returns why its due date was last changed, or an empty string. */
  public String movedBecause() {
    return action.movedBecause().map(Value::displayText).orElse("");
  }

  /** Returns the measure of success, or an empty string. */
  public String measure() {
    return action.impact().measure().map(Value::displayText).orElse("");
  }

  /** Returns the result of the latest impact check and its evidence, or an empty string. */
  public String checkResult() {
    return action
        .latestCheck()
        .map(check -> check.result().label() + ". " + check.evidence().displayText())
        .orElse("");
  }

  /** Returns whether the action was reported as done. */
  public boolean isDone() {
    return action.state() == State.DONE || action.state() == State.ACCEPTED;
  }

  /** Returns the action's number in the case: 3 for "action-3". */
  public String number() {
    return number(action.action());
  }

  /** Converts an action number to its id. */
  public static String id(String number) {
    return "action-" + number;
  }

  /** Converts an action id to its number. */
  public static String number(String action) {
    return action.substring(action.lastIndexOf('-') + 1);
  }
}
