package org.candour.web.reviews.actions;

import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.Response;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.access.AccessService;
import org.candour.application.cases.access.AccessView.AgencyRepresentatives;
import org.candour.application.cases.returns.CaseContactService;
import org.candour.application.common.command.ActionCommand;
import org.candour.application.common.command.ActionReportCommand;
import org.candour.application.common.command.CaseCommand;
import org.candour.application.common.request.Caller;
import org.candour.application.reviews.actions.ActionService;
import org.candour.application.reviews.actions.ActionView;
import org.candour.domain.journal.ActionPlanEvent.ActionReported.Progress;
import org.candour.domain.rule.Reason;
import org.candour.domain.time.LondonTime;
import org.candour.engine.assessment.ActionStatus;
import org.candour.http.MaxBodySize;
import org.candour.web.cases.AbstractTaskController;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.MenuSection;
import org.candour.web.common.Page;
import org.candour.web.common.PageResponses;
import org.candour.web.common.UnheldWarning;
import org.candour.web.common.form.Control;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;
import org.candour.web.common.form.FormPage;
import org.candour.web.common.savedforms.FormBodyFilter;

/** The page of one action, where its owner reports progress and the business unit manages it. */
@Path("p/{partnership}/cases/{reference}/actions/{number: \\d{1,9}}")
public class ActionController extends AbstractTaskController {
  private static final Control<Progress> PROGRESS =
      Control.choice(
          "progress", List.of(Progress.values()), ActionPage::code, "Select the progress made");
  private static final Control<String> TEXT = Control.narrative("text", "The reason");
  private static final Control<String> OWNER = Control.text("owner");
  private static final Control<LocalDate> BY =
      Control.date("by", "The due date").required("Enter the due date");
  private static final Control<String> REASON = Control.narrative("reason", "The reason");

  @Inject ActionService actionService;
  @Inject AccessService accessService;
  @Inject CaseContactService contactService;

  @PathParam("number")
  String number = "";

  @GET
  public Response show() {
    ActionView view = open();
    return flow(view).show();
  }

  /** Reports on, accepts, reopens or changes the action, according to the {@code do} field. */
  @POST
  @MaxBodySize(FormBodyFilter.NARRATIVES)
  public Response send(FormData sent) {
    return thenNextTask(() -> handle(sent));
  }

  private Response handle(FormData sent) {
    ActionView view = open();
    ActionStatus action = view.action();
    FormData data = sent.is("do", "change") ? sent : withOwnerAndDueDate(sent, view);
    FormFlow flow = flow(view).reloading(() -> flow(open()));
    String url = ActionPage.url(view.caller(), view.reference(), action);
    return switch (data.text("do")) {
      case "report" ->
          flow.controls(TEXT, PROGRESS)
              .submit(
                  data,
                  options -> actionService.report(user(), view.reference(), report(data), options),
                  url,
                  FlashMessage.RECORDED);
      case "accept", "reopen" -> submit(flow.controls(TEXT), data, this::answer, url);
      case "change" -> submit(flow.controls(REASON, BY), data, this::change, url);
      default -> throw new NotFoundException();
    };
  }

  @GET
  @Path("{form: measure|book|check}")
  public Response impactForm(@PathParam("form") String form) {
    CaseView view = openCase();
    ActionStatus action = actionToManage(view);
    return switch (form) {
      case "measure" -> new MeasureForm(view, action).flow().show();
      case "book" -> new ImpactCheckForms(view, action).bookingFlow().show();
      default -> new ImpactCheckForms(view, action).resultFlow().show();
    };
  }

  @POST
  @Path("{form: measure|book|check}")
  @MaxBodySize(FormBodyFilter.NARRATIVES)
  public Response impact(@PathParam("form") String form, FormData data) {
    return thenNextTask(() -> recordImpact(form, data));
  }

  private Response recordImpact(String form, FormData data) {
    CaseView view = openCase();
    ActionStatus action = actionToManage(view);
    ImpactCheckForms checks = new ImpactCheckForms(view, action);
    String url = ActionPage.url(view.caller(), view.reference(), action);
    return switch (form) {
      case "measure" -> setMeasure(new MeasureForm(view, action), data, url);
      case "book" -> submit(checks.bookingFlow(), data, checks::bookingCommand, url);
      default -> submit(checks.resultFlow(), data, checks::resultCommand, url);
    };
  }

  private Response setMeasure(MeasureForm form, FormData data, String nextUrl) {
    if (form.isUnchanged(data)) {
      return form.flow().ifValid(data, () -> PageResponses.redirectTo(nextUrl));
    }
    return submit(form.flow(), data, form::command, nextUrl);
  }

  private Response submit(
      FormFlow flow, FormData data, Function<FormData, CaseCommand> command, String nextUrl) {
    return flow.save(
        data,
        (merged, options) -> caseService.execute(user(), reference, command.apply(merged), options),
        nextUrl,
        FlashMessage.RECORDED);
  }

  private ActionReportCommand.ReportAction report(FormData data) {
    return new ActionReportCommand.ReportAction(
        ActionView.id(number), PROGRESS.get(data), TEXT.find(data).orElse(""));
  }

  private CaseCommand answer(FormData data) {
    boolean accepted = data.is("do", "accept");
    Optional<String> stillToDo =
        accepted ? Optional.empty() : Optional.of(TEXT.find(data).orElse(""));
    return new ActionCommand.AnswerAction(ActionView.id(number), accepted, stillToDo);
  }

  private CaseCommand change(FormData data) {
    ActionOwner owner = ActionOwner.parse(OWNER.find(data).orElse(""));
    return new ActionCommand.ChangeAction(
        ActionView.id(number),
        owner.agency(),
        owner.person(),
        BY.get(data),
        REASON.find(data).orElse(""));
  }

  private static FormData withOwnerAndDueDate(FormData data, ActionView view) {
    return data.with(OWNER.name(), ActionOwner.code(view.action().agency(), view.assignee()))
        .with(BY.name(), view.action().by());
  }

  private FormFlow flow(ActionView view) {
    return FormFlow.of(form -> page(view))
        .editing(withOwnerAndDueDate(FormData.empty(), view))
        .eachRefusal(ActionController::atControl);
  }

  private static FieldError atControl(Reason reason) {
    Control<?> control =
        switch (reason.field().orElse("")) {
          case "agency", "person" -> OWNER;
          case "by" -> BY;
          case "reason" -> REASON;
          default -> TEXT;
        };
    return FieldError.of(reason, control.name());
  }

  private FormPage page(ActionView view) {
    Caller caller = view.caller();
    List<AgencyRepresentatives> agencies =
        caller.canManageCases() ? accessService.contacts(user(), view.reference()) : List.of();
    return new FormPage(
        "actions/action.vm",
        Page.of(caller, MenuSection.ACTIONS, "Action " + view.number())
            .withBreadcrumbs(ActionsPage.link(caller))
            .withUnheld(unheld(view)),
        ActionPage.of(
            view,
            agencies,
            view.isOwner() ? actionService.contact(user(), view.reference()) : Optional.empty(),
            LondonTime.dayOf(now())));
  }

  private List<UnheldWarning> unheld(ActionView view) {
    return view.canChange()
        ? UnheldWarning.of(
            view.caller(),
            reference,
            contactService.unheld(user(), reference, view.action().action()))
        : List.of();
  }

  private ActionStatus actionToManage(CaseView view) {
    require(view.caller().canManageCases());
    return found(view.assessment().plan().action(ActionView.id(number)));
  }

  private ActionView open() {
    return found(actionService.view(user(), reference, ActionView.id(number)));
  }
}
