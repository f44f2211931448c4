package org.candour.web.reviews.actions;

import java.time.LocalDate;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import org.candour.application.cases.access.AccessView.AgencyRepresentatives;
import org.candour.application.reviews.actions.ActionView;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.ActionPlanEvent.ActionReported.Progress;
import org.candour.engine.assessment.ActionImpact;
import org.candour.engine.assessment.ActionStatus;
import org.candour.web.common.Urls;
import org.candour.web.common.form.ErrorSummary;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.Question;
import org.candour.web.common.form.Question.Pick;

/**
 * View model of one action.
 *
 * @param came the origin of the action
 * @param updates the reports and responses, newest first
 * @param progress the progress options; empty for users who cannot report on the action
 * @param accepts whether a report is waiting for the user to review it
 * @param reopens whether the user may reopen the action
 * @param owners the options for a new owner; empty for users who cannot change the action
 * @param evidence the names of the attached files
 * @param files the URL for attaching files; empty if the user has no access to the case
 */
public record ActionPage(
    ActionLine line,
    String action,
    String came,
    List<Update> updates,
    List<Pick> progress,
    boolean accepts,
    boolean reopens,
    List<ActionOwner.Group> owners,
    Question.Parts by,
    String text,
    String reason,
    List<String> evidence,
    String files,
    String key,
    ErrorSummary errors,
    Impact impact) {

  /**
   * The action's impact checks.
   *
   * @param method how the next check will be made; empty if none is booked
   * @param manages whether the user may set the measure and record checks
   * @param completed whether the action can be checked
   */
  public record Impact(String method, List<Update> checks, boolean manages, boolean completed) {}

  /** A report or a response to one. */
  public record Update(String came, String when, String by, String text) {}

  static ActionPage of(
      ActionView view,
      String address,
      List<AgencyRepresentatives> agencies,
      FormData formData,
      List<FieldError> errors,
      LocalDate today) {
    boolean manages = view.caller().inBusinessUnit() && !view.caller().closed();
    boolean open = view.action().state().isOpen();
    List<Update> words = updates(view);
    ActionLine line = ActionLine.of(view, today);
    boolean changing = formData.is(ActionForm.DO, "change");
    return new ActionPage(
        line,
        address,
        String.join(": ", view.came()),
        words,
        view.reports() && !view.caller().closed() ? progress(view.action(), formData) : List.of(),
        manages && view.action().state().waits(),
        manages && !open,
        manages && open
            ? ActionOwner.groups(
                agencies,
                changing
                    ? formData.text(ActionForm.OWNER)
                    : ActionOwner.code(view.action().agency(), view.action().person()))
            : List.of(),
        changing ? Question.Parts.of(ActionForm.BY, formData) : parts(view.action().by()),
        formData.text(ActionForm.TEXT),
        formData.text(ActionForm.REASON),
        view.evidence(),
        line.caseHref().isEmpty()
            ? ""
            : line.caseHref()
                + "/files?to="
                + Urls.encode(view.action().review() + "/" + view.action().action()),
        UUID.randomUUID().toString(),
        ErrorSummary.of(errors),
        new Impact(
            view.action()
                .impact()
                .booking()
                .flatMap(ActionImpact.Booking::method)
                .map(Value::displayText)
                .orElse(""),
            view.action().impact().checks().stream()
                .map(
                    check ->
                        new Update(
                            check.result().label(),
                            check.when().displayText(),
                            "",
                            check.evidence().displayText()))
                .toList(),
            manages,
            view.action().state() == ActionStatus.State.ACCEPTED));
  }

  private static Question.Parts parts(LocalDate day) {
    return new Question.Parts(
        Integer.toString(day.getDayOfMonth()),
        Integer.toString(day.getMonthValue()),
        Integer.toString(day.getYear()),
        "");
  }

  private static List<Update> updates(ActionView view) {
    List<Update> all =
        new java.util.ArrayList<>(
            view.action().updates().stream()
                .map(
                    update ->
                        new Update(
                            update.came() == ActionStatus.State.AGREED
                                ? "Accepted by the owner"
                                : update.came().displayText(),
                            update.when().displayText(),
                            view.name(update.by()),
                            update.text().map(text -> text.displayText()).orElse("")))
                .toList());
    java.util.Collections.reverse(all);
    return all;
  }

  private static List<Pick> progress(ActionStatus action, FormData formData) {
    return Arrays.stream(Progress.values())
        .filter(progress -> progress != Progress.COMMITTED || action.acceptedAt().isEmpty())
        .map(
            progress ->
                new Pick(
                    ActionForm.code(progress),
                    switch (progress) {
                      case COMMITTED -> "We accept this action";
                      case UNDER_WAY -> "In progress";
                      case DONE -> "Completed";
                      case CANNOT -> "Cannot be completed";
                    },
                    formData.is(ActionForm.PROGRESS, ActionForm.code(progress))))
        .toList();
  }
}
