package org.candour.web.actions;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.mvc.Controller;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MultivaluedMap;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.SecurityContext;
import java.util.List;
import org.candour.casework.Casework;
import org.candour.casework.access.AccessView.AgencyAnswers;
import org.candour.casework.actions.ActionView;
import org.candour.casework.command.Command;
import org.candour.casework.command.Outcome;
import org.candour.casework.command.Terms;
import org.candour.edge.AtMost;
import org.candour.rule.Reason;
import org.candour.time.Civil;
import org.candour.web.form.FieldError;
import org.candour.web.form.OutcomePage;
import org.candour.web.form.Submitted;
import org.candour.web.form.TermsFields;
import org.candour.web.shared.Addresses;
import org.candour.web.shared.Done;
import org.candour.web.shared.Link;
import org.candour.web.shared.MenuSection;
import org.candour.web.shared.Page;
import org.candour.web.shared.PageCallers;
import org.candour.web.shared.Pages;
import org.candour.web.shared.SentForm;
import org.jspecify.annotations.Nullable;

/** The page of one action, where its owner reports progress and the business unit manages it. */
@Path("p/{partnership}/cases/{reference}/actions/{number: \\d{1,9}}")
@Controller
@RequestScoped
public class ActionController {
  @Inject Casework casework;
  @Inject PageCallers callers;
  @Inject Pages pages;

  @PathParam("partnership")
  String partnership = "";

  @PathParam("reference")
  String reference = "";

  @PathParam("number")
  String number = "";

  @GET
  public Response show(
      @QueryParam("done") @Nullable String done, @Context SecurityContext security) {
    return show(200, open(security), Submitted.nothing(), List.of(), done);
  }

  /** Reports on, accepts, reopens or changes the action, according to the {@code do} field. */
  @POST
  @AtMost(SentForm.NARRATIVES)
  public Response send(MultivaluedMap<String, String> form, @Context SecurityContext security) {
    ActionView view = open(security);
    Submitted said = new Submitted(form);
    ActionForm filled = new ActionForm(view.action().action(), said);
    List<FieldError> wrong = filled.wrong();
    return wrong.isEmpty()
        ? OutcomePage.of(
            carriedOut(view, filled, TermsFields.terms(said)),
            now -> Pages.goTo(address(view), Done.RECORDED),
            (status, reasons) ->
                show(
                    status,
                    open(security),
                    said,
                    reasons.stream().map(ActionController::wrong).toList(),
                    null))
        : show(422, view, said, wrong, null);
  }

  private Outcome<?> carriedOut(ActionView view, ActionForm filled, Terms terms) {
    if (filled.reports()) {
      return casework
          .actions()
          .report(view.caller().who(), view.reference(), filled.report(), terms);
    }
    Command.OnCase command = filled.command().orElseThrow(NotFoundException::new);
    return casework.cases().on(view.caller().who(), view.reference(), command, terms);
  }

  private static FieldError wrong(Reason reason) {
    return FieldError.of(
        reason,
        switch (reason.field().orElse("")) {
          case "agency", "person" -> ActionForm.OWNER;
          case "by" -> ActionForm.BY;
          case "reason" -> ActionForm.REASON;
          default -> ActionForm.TEXT;
        });
  }

  private static String address(ActionView view) {
    return Addresses.of(
        "p",
        view.caller().who().partnership().value(),
        "cases",
        view.reference(),
        "actions",
        view.number());
  }

  private Response show(
      int status, ActionView view, Submitted said, List<FieldError> wrong, @Nullable String done) {
    String list = Addresses.of("p", view.caller().who().partnership().value(), "actions");
    List<AgencyAnswers> agencies =
        view.caller().runs()
            ? casework.access().contacts(view.caller().who(), view.reference())
            : List.of();
    return pages.show(
        status,
        "actions/action.vm",
        Page.of(view.caller(), MenuSection.ACTIONS, "Action " + view.number())
            .under(Link.to("Actions", list))
            .failing(!wrong.isEmpty())
            .saying(Done.words(done)),
        ActionPage.of(view, address(view), agencies, said, wrong, Civil.dayOf(casework.now())));
  }

  private ActionView open(SecurityContext security) {
    return casework
        .actions()
        .view(PageCallers.who(partnership, security), reference, ActionView.id(number))
        .orElseThrow(NotFoundException::new);
  }
}
