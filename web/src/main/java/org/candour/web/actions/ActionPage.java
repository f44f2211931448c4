package org.candour.web.actions;

import java.time.LocalDate;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import org.candour.casework.access.AccessView.AgencyAnswers;
import org.candour.casework.actions.ActionView;
import org.candour.journal.Happening.ActionReported.Progress;
import org.candour.web.form.ErrorSummary;
import org.candour.web.form.FieldError;
import org.candour.web.form.Question;
import org.candour.web.form.Question.Pick;
import org.candour.web.form.Submitted;
import org.candour.web.shared.Addresses;

/**
 * View model of one action.
 *
 * @param came the origin of the action
 * @param said the reports and responses, newest first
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
    List<Said> said,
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
    ErrorSummary wrong) {

  /** A report or a response to one. */
  public record Said(String came, String when, String by, String text) {}

  static ActionPage of(
      ActionView view,
      String address,
      List<AgencyAnswers> agencies,
      Submitted said,
      List<FieldError> wrong,
      LocalDate today) {
    boolean keeps = view.caller().runs() && !view.caller().closed();
    boolean open = view.action().state().isOpen();
    List<Said> words = said(view);
    ActionLine line = ActionLine.of(view, today);
    boolean changing = said.is(ActionForm.DO, "change");
    return new ActionPage(
        line,
        address,
        String.join(": ", view.came()),
        words,
        view.reports() && !view.caller().closed() ? progress(said) : List.of(),
        keeps && view.action().state().waits(),
        keeps && !open,
        keeps && open
            ? ActionOwner.groups(
                agencies,
                changing
                    ? said.text(ActionForm.OWNER)
                    : ActionOwner.code(view.action().agency(), view.action().person()))
            : List.of(),
        changing ? Question.Parts.of(ActionForm.BY, said) : parts(view.action().by()),
        said.text(ActionForm.TEXT),
        said.text(ActionForm.REASON),
        view.evidence(),
        line.caseHref().isEmpty()
            ? ""
            : line.caseHref()
                + "/files?to="
                + Addresses.encoded(view.action().review() + "/" + view.action().action()),
        UUID.randomUUID().toString(),
        ErrorSummary.of(wrong));
  }

  private static Question.Parts parts(LocalDate day) {
    return new Question.Parts(
        Integer.toString(day.getDayOfMonth()),
        Integer.toString(day.getMonthValue()),
        Integer.toString(day.getYear()),
        "");
  }

  private static List<Said> said(ActionView view) {
    List<Said> all =
        new java.util.ArrayList<>(
            view.action().said().stream()
                .map(
                    one ->
                        new Said(
                            one.came().words(),
                            one.when().words(),
                            view.name(one.by()),
                            one.text().map(text -> text.words()).orElse("")))
                .toList());
    java.util.Collections.reverse(all);
    return all;
  }

  private static List<Pick> progress(Submitted said) {
    return Arrays.stream(Progress.values())
        .map(
            one ->
                new Pick(
                    ActionForm.code(one),
                    switch (one) {
                      case UNDER_WAY -> "It is under way";
                      case DONE -> "It is done";
                      case CANNOT -> "It cannot be done";
                    },
                    said.is(ActionForm.PROGRESS, ActionForm.code(one))))
        .toList();
  }
}
