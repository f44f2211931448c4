package org.candour.web.reviews.actions;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.candour.application.cases.BusinessUnitContact;
import org.candour.application.cases.access.AccessView.AgencyRepresentatives;
import org.candour.application.common.request.Caller;
import org.candour.application.reviews.actions.ActionView;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Option;
import org.candour.domain.journal.ActionPlanEvent.ActionReported.Progress;
import org.candour.domain.time.LondonTime;
import org.candour.engine.assessment.ActionImpact;
import org.candour.engine.assessment.ActionStatus;
import org.candour.engine.assessment.TimeRequest;
import org.candour.web.cases.CaseHeader;
import org.candour.web.common.ContactCard;
import org.candour.web.common.Urls;

/**
 * View model of one action.
 *
 * @param origin the review and step that it came from
 * @param updates the reports and responses, newest first
 * @param progress the progress options; empty for users who cannot report on the action
 * @param canAccept whether a report is waiting for the user to review it
 * @param canReopen whether the user may reopen the action
 * @param owners the options for a new owner; empty for users who cannot change the action
 * @param evidence the names of the attached files
 * @param files the URL for attaching files; empty if the user cannot
 * @param contact whom its owner can ask for help
 * @param sendEvidenceTo who takes the evidence of an owner who cannot open the case
 */
public record ActionPage(
    ActionLine line,
    String origin,
    List<Update> updates,
    List<Option> progress,
    boolean canAccept,
    boolean canReopen,
    List<ActionOwner.Group> owners,
    List<String> evidence,
    String files,
    Impact impact,
    MoreTime moreTime,
    List<ContactCard> contact,
    String sendEvidenceTo) {

  /**
   * Asking for a later due date.
   *
   * @param notice what has come of the latest request; empty if there is none
   * @param link the label of the link to the form; empty if the user can neither ask nor answer
   */
  public record MoreTime(String notice, String link) {}

  /**
   * The action's impact checks.
   *
   * @param method how the next check will be made; empty if none is booked
   * @param canManage whether the user may set the measure and record checks
   * @param completed whether the action can be checked
   */
  public record Impact(String method, List<Update> checks, boolean canManage, boolean completed) {}

  /** A report or a response to one. */
  public record Update(String status, String when, String by, String text) {}

  static ActionPage of(
      ActionView view,
      List<AgencyRepresentatives> agencies,
      Optional<BusinessUnitContact.WithAddress> contact,
      LocalDate today) {
    ActionStatus action = view.action();
    ActionLine line = ActionLine.of(view, today);
    String files =
        line.caseHref() + "/files?to=" + Urls.encode(action.review() + "/" + action.action());
    return new ActionPage(
        line,
        String.join(": ", view.origin()),
        updates(view),
        view.canReport() ? progressOptions(action) : List.of(),
        view.canAccept(),
        view.canReopen(),
        view.canChange() ? ActionOwner.groups(agencies) : List.of(),
        view.evidence(),
        view.canAttach() || view.canManage() ? files : "",
        impact(view),
        moreTime(view),
        ContactCard.of(contact.map(BusinessUnitContact.WithAddress::contact)),
        contact
            .filter(any -> !view.inCase() && action.state().isOutstanding())
            .map(found -> found.contact().name() + found.email().map(" at "::concat).orElse(""))
            .orElse(""));
  }

  private static MoreTime moreTime(ActionView view) {
    ActionStatus action = view.action();
    String answer =
        view.canManage() && action.pendingTimeRequest().isPresent()
            ? "Answer the request for more time"
            : "";
    return new MoreTime(
        action
            .timeRequest()
            .filter(request -> action.state().isOpen())
            .map(ActionPage::notice)
            .orElse(""),
        view.canAskForTime() ? "Ask for more time" : answer);
  }

  private static String notice(TimeRequest request) {
    return switch (request.state()) {
      case PENDING ->
          "More time has been requested, until "
              + LondonTime.format(request.until())
              + ". The business unit has not answered yet.";
      case AGREED -> "The business unit has agreed to more time.";
      case DECLINED ->
          "The business unit has declined more time"
              + request.refusal().map(why -> ": “" + why.displayText() + "”").orElse(".");
    };
  }

  static String url(Caller caller, String reference, ActionStatus action) {
    return CaseHeader.url(caller, reference)
        + Urls.of("actions", ActionView.number(action.action()));
  }

  static String code(Progress progress) {
    return progress.name().toLowerCase(Locale.ROOT);
  }

  private static Impact impact(ActionView view) {
    ActionImpact impact = view.action().impact();
    String method =
        impact.booking().flatMap(ActionImpact.Booking::method).map(Value::displayText).orElse("");
    List<Update> checks =
        impact.checks().stream()
            .map(
                check ->
                    new Update(
                        check.result().label(),
                        check.when().displayText(),
                        "",
                        check.evidence().displayText()))
            .toList();
    return new Impact(
        method, checks, view.canManage(), view.action().state() == ActionStatus.State.ACCEPTED);
  }

  private static List<Update> updates(ActionView view) {
    List<Update> updates = new ArrayList<>();
    for (ActionStatus.Update update : view.action().updates()) {
      ActionStatus.State state = update.resultingState();
      updates.add(
          new Update(
              state == ActionStatus.State.AGREED ? "Accepted by the owner" : state.displayText(),
              update.when().displayText(),
              view.name(update.by()),
              update.text().map(Value::displayText).orElse("")));
    }
    Collections.reverse(updates);
    return updates;
  }

  private static List<Option> progressOptions(ActionStatus action) {
    return Arrays.stream(Progress.values())
        .filter(progress -> progress != Progress.COMMITTED || action.acceptedAt().isEmpty())
        .map(progress -> new Option(code(progress), label(progress)))
        .toList();
  }

  private static String label(Progress progress) {
    return switch (progress) {
      case COMMITTED -> "We accept this action";
      case UNDER_WAY -> "In progress";
      case DONE -> "Completed";
      case CANNOT -> "Cannot be completed";
    };
  }
}
