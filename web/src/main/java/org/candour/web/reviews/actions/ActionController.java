package org.candour.web.reviews.actions;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.mvc.Controller;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Response;
import java.util.List;
import org.candour.application.Casework;
import org.candour.application.cases.CaseService;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.access.AccessService;
import org.candour.application.cases.access.AccessView.AgencyRepresentatives;
import org.candour.application.common.command.CaseCommand;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.Outcome;
import org.candour.application.reviews.actions.ActionService;
import org.candour.application.reviews.actions.ActionView;
import org.candour.domain.rule.Reason;
import org.candour.domain.time.LondonTime;
import org.candour.engine.assessment.ActionStatus;
import org.candour.http.MaxBodySize;
import org.candour.web.cases.CaseHeader;
import org.candour.web.cases.CommandForm;
import org.candour.web.cases.CommandFormHandler;
import org.candour.web.common.AbstractController;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.Link;
import org.candour.web.common.MenuSection;
import org.candour.web.common.Page;
import org.candour.web.common.PageResponses;
import org.candour.web.common.Urls;
import org.candour.web.common.form.CommandOptionFields;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.OutcomePage;
import org.candour.web.common.savedforms.FormBodyFilter;
import org.jspecify.annotations.Nullable;

/** The page of one action, where its owner reports progress and the business unit manages it. */
@Path("p/{partnership}/cases/{reference}/actions/{number: \\d{1,9}}")
@Controller
@RequestScoped
public class ActionController extends AbstractController {
  @Inject ActionService actionService;
  @Inject CaseService caseService;
  @Inject AccessService accessService;
  @Inject Casework casework;

  @PathParam("number")
  String number = "";

  @GET
  public Response show(@QueryParam("done") @Nullable String done) {
    return show(200, open(), FormData.empty(), List.of(), done);
  }

  /** Reports on, accepts, reopens or changes the action, according to the {@code do} field. */
  @POST
  @MaxBodySize(FormBodyFilter.NARRATIVES)
  public Response send(FormData formData) {
    ActionView view = open();
    ActionForm actionForm = new ActionForm(view.action().action(), formData);
    List<FieldError> errors = actionForm.validate();
    return errors.isEmpty()
        ? OutcomePage.of(
            execute(view, actionForm, CommandOptionFields.options(formData)),
            now -> PageResponses.redirectTo(url(view), FlashMessage.RECORDED),
            (status, reasons) ->
                show(
                    status,
                    open(),
                    formData,
                    reasons.stream().map(ActionController::toFieldError).toList(),
                    null))
        : show(422, view, formData, errors, null);
  }

  @GET
  @Path("{form: measure|book|check}")
  public Response impactForm(@PathParam("form") String form) {
    return impactHandler(form).show();
  }

  @POST
  @Path("{form: measure|book|check}")
  @MaxBodySize(FormBodyFilter.NARRATIVES)
  public Response impact(@PathParam("form") String form, FormData sent) {
    return impactHandler(form).submit(sent);
  }

  private CommandFormHandler impactHandler(String form) {
    CaseView view = openCase();
    ActionStatus action =
        view.assessment()
            .plan()
            .action(ActionView.id(number))
            .filter(found -> view.caller().inBusinessUnit())
            .orElseThrow(NotFoundException::new);
    CommandForm chosen =
        switch (form) {
          case "measure" -> PlanForms.measure(action);
          case "book" -> PlanForms.booking(action);
          default -> PlanForms.result(action);
        };
    String url = CaseHeader.url(view.caller(), view.reference()) + Urls.of("actions", number);
    return new CommandFormHandler(casework, view, chosen, url + Urls.of(form), url);
  }

  private Outcome<?> execute(ActionView view, ActionForm form, CommandOptions options) {
    if (form.isReport()) {
      return actionService.report(view.caller().user(), view.reference(), form.report(), options);
    }
    CaseCommand command = form.command().orElseThrow(NotFoundException::new);
    return caseService.execute(view.caller().user(), view.reference(), command, options);
  }

  private static FieldError toFieldError(Reason reason) {
    return FieldError.of(
        reason,
        switch (reason.field().orElse("")) {
          case "agency", "person" -> ActionForm.OWNER;
          case "by" -> ActionForm.BY;
          case "reason" -> ActionForm.REASON;
          default -> ActionForm.TEXT;
        });
  }

  private static String url(ActionView view) {
    return Urls.of(
        "p",
        view.caller().user().partnership().value(),
        "cases",
        view.reference(),
        "actions",
        view.number());
  }

  private Response show(
      int status,
      ActionView view,
      FormData formData,
      List<FieldError> errors,
      @Nullable String done) {
    String list = Urls.of("p", view.caller().user().partnership().value(), "actions");
    List<AgencyRepresentatives> agencies =
        view.caller().inBusinessUnit()
            ? accessService.contacts(view.caller().user(), view.reference())
            : List.of();
    return PageResponses.show(
        status,
        "actions/action.vm",
        Page.of(view.caller(), MenuSection.ACTIONS, "Action " + view.number())
            .withBreadcrumbs(Link.to("Actions", list))
            .failing(!errors.isEmpty())
            .withBanner(FlashMessage.textFor(done)),
        ActionPage.of(view, url(view), agencies, formData, errors, LondonTime.dayOf(now())));
  }

  private ActionView open() {
    return actionService
        .view(user(), reference, ActionView.id(number))
        .orElseThrow(NotFoundException::new);
  }
}
