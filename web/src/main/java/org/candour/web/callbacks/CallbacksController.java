package org.candour.web.callbacks;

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
import org.candour.casework.callbacks.CallbackDesk;
import org.candour.casework.callbacks.CallbacksView;
import org.candour.casework.command.Command;
import org.candour.casework.request.Caller;
import org.candour.web.form.FieldError;
import org.candour.web.form.OutcomePage;
import org.candour.web.form.Submitted;
import org.candour.web.form.TermsFields;
import org.candour.web.shared.Done;
import org.candour.web.shared.Link;
import org.candour.web.shared.MenuSection;
import org.candour.web.shared.Page;
import org.candour.web.shared.PageCallers;
import org.candour.web.shared.Pages;
import org.eclipse.microprofile.config.Config;
import org.jspecify.annotations.Nullable;

/**
 * Manages the webhooks ({@code /callbacks}) that notify API clients when a case changes. Responds
 * with 404 to users outside the business unit.
 */
@Path("p/{partnership}/callbacks")
@Controller
@RequestScoped
public class CallbacksController {
  private static final String RECORDED = Done.words("recorded");

  @Inject CallbackDesk callbacks;
  @Inject PageCallers callers;
  @Inject Pages pages;
  @Inject Config config;

  @PathParam("partnership")
  String partnership = "";

  @GET
  public Response list(
      @QueryParam("done") @Nullable String done, @Context SecurityContext security) {
    Caller caller = callers.enter(partnership, security);
    return show(200, caller, view(caller), Submitted.nothing(), List.of(), Done.words(done));
  }

  @POST
  public Response send(MultivaluedMap<String, String> sent, @Context SecurityContext security) {
    Caller caller = callers.enter(partnership, security);
    CallbacksView before = view(caller);
    Submitted said = new Submitted(sent);
    Command.OnCallbacks command = CallbacksPage.command(said);
    return OutcomePage.of(
        callbacks.on(caller.who(), command, TermsFields.terms(said)),
        now ->
            now.made().isPresent()
                // A new secret is shown only in this response, so do not redirect.
                ? show(200, caller, now, Submitted.nothing(), List.of(), RECORDED)
                : Pages.goTo(
                    CallbacksPage.address(caller),
                    command instanceof Command.TellProgramAgain ? Done.TOLD_AGAIN : Done.RECORDED),
        (status, reasons) ->
            show(
                status,
                caller,
                before,
                said,
                reasons.stream()
                    .map(r -> FieldError.of(r, CallbacksPage.control(r.field())))
                    .toList(),
                ""));
  }

  private CallbacksView view(Caller caller) {
    return callbacks.view(caller.who()).orElseThrow(NotFoundException::new);
  }

  private Response show(
      int status,
      Caller caller,
      CallbacksView view,
      Submitted said,
      List<FieldError> wrong,
      String done) {
    boolean sends = config.getOptionalValue("candour.address.public", String.class).isPresent();
    Page page = Page.of(caller, MenuSection.WORK, "Other programs");
    return pages.show(
        status,
        "callbacks/callbacks.vm",
        page.under(Link.to("Mail", page.mail())).failing(!wrong.isEmpty()).saying(done),
        CallbacksPage.of(view, caller, sends, said, wrong));
  }
}
