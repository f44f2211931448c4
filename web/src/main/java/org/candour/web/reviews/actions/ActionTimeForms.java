package org.candour.web.reviews.actions;

import java.time.LocalDate;
import java.util.List;
import java.util.Set;
import org.candour.application.cases.CaseView;
import org.candour.application.common.command.ActionCommand;
import org.candour.application.common.command.ActionReportCommand;
import org.candour.application.common.command.CaseCommand;
import org.candour.application.reviews.actions.ActionView;
import org.candour.domain.journal.ReturnEvent;
import org.candour.domain.rule.Reason;
import org.candour.domain.time.DueDates;
import org.candour.domain.time.LondonTime;
import org.candour.engine.assessment.ActionStatus;
import org.candour.engine.assessment.TimeRequest;
import org.candour.web.cases.CaseDates;
import org.candour.web.cases.returns.MoreTimeWarning;
import org.candour.web.cases.returns.ProposalAnswerController;
import org.candour.web.cases.returns.ProposalCard;
import org.candour.web.cases.returns.ReturnProposalController;
import org.candour.web.common.MenuSection;
import org.candour.web.common.Page;
import org.candour.web.common.form.Control;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;

/** The returns' forms for asking for more time and for answering, as they apply to an action. */
record ActionTimeForms(ActionView view, LocalDate today) {
  private static final String ANSWER_NAME = "answer";
  private static final Control<String> ANSWER =
      Control.choice(ANSWER_NAME, List.of("agree", "date", "decline"), "Select your answer");
  private static final Control<LocalDate> UNTIL =
      Control.date("until", "The date").required("Enter the date you can complete it by");
  private static final Control<LocalDate> OTHER_DATE =
      Control.date("until", "The due date")
          .required("Enter the due date")
          .onlyIf(data -> data.is(ANSWER_NAME, "date"));
  private static final Control<String> REASON = Control.narrative(ReturnEvent.REASON, "The reason");

  FormFlow request() {
    ReturnProposalController.View model =
        new ReturnProposalController.View(
            "Action " + view.number(),
            LondonTime.format(view.action().by()),
            formUrl(),
            actionUrl(),
            "",
            true);
    return FormFlow.of("returns/more-time.vm", page("Ask for more time"), form -> model)
        .controls(UNTIL, REASON.required("Enter why you need more time"))
        .eachRefusal(ActionTimeForms::atControl);
  }

  ActionReportCommand requestCommand(FormData data) {
    return new ActionReportCommand.RequestActionTime(
        view.action().action(), UNTIL.get(data), REASON.find(data).orElse(""));
  }

  FormFlow answer(CaseView inCase, TimeRequest request) {
    String day = CaseDates.full(request.until(), today);
    boolean passed = DueDates.hasPassed(request.until(), today);
    MoreTimeWarning warning = MoreTimeWarning.of(inCase, view.action());
    ProposalCard card =
        new ProposalCard(
            view.owner() + " asks for more time, until " + day,
            "“"
                + request.reason().displayText()
                + "” Action "
                + view.number()
                + ", “"
                + view.action().description().displayText()
                + "”, is due on "
                + CaseDates.full(view.action().by(), today)
                + "."
                + (passed ? " The date asked for has passed." : ""),
            warning.forDate(request.until()),
            passed ? "" : "Agree to " + day,
            "Decline or give another date",
            formUrl(),
            true);
    return FormFlow.of(
            "returns/answer.vm",
            page("Answer a request for more time"),
            form ->
                new ProposalAnswerController.View(
                    view.reference(), card, warning.forAnyDate(), actionUrl()))
        .controls(ANSWER, OTHER_DATE, REASON)
        .eachRefusal(ActionTimeForms::atControl);
  }

  CaseCommand answerCommand(FormData data, TimeRequest request) {
    ActionStatus action = view.action();
    if (data.is(ANSWER_NAME, "decline")) {
      return new ActionCommand.DeclineActionTime(action.action(), REASON.find(data).orElse(""));
    }
    return new ActionCommand.ChangeAction(
        action.action(),
        action.agency(),
        view.assignee(),
        OTHER_DATE.find(data).orElse(request.until()),
        REASON.find(data).orElse(""));
  }

  String actionUrl() {
    return ActionPage.url(view.caller(), view.reference(), view.action());
  }

  private String formUrl() {
    return actionUrl() + "/more-time";
  }

  private Page page(String title) {
    return Page.of(view.caller(), MenuSection.ACTIONS, title)
        .withBreadcrumbs(ActionsPage.link(view.caller()));
  }

  private static FieldError atControl(Reason reason) {
    boolean ofDate = reason.field().filter(Set.of("until", "by")::contains).isPresent();
    return FieldError.of(reason, ofDate ? UNTIL.name() : REASON.name());
  }
}
