package org.candour.web.access;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.mvc.Controller;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MultivaluedMap;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.SecurityContext;
import java.util.List;
import java.util.Set;
import org.candour.application.Casework;
import org.candour.application.cases.CaseView;
import org.candour.application.command.AccessCommand;
import org.candour.application.request.Caller;
import org.candour.web.cases.CaseHeader;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.PageCallerResolver;
import org.candour.web.common.PageResponses;
import org.candour.web.form.CommandOptionFields;
import org.candour.web.form.FieldError;
import org.candour.web.form.FormData;
import org.candour.web.form.OutcomePage;
import org.jspecify.annotations.Nullable;

/** Collects the declarations that a user must make before any part of a case is shown. */
@Path("p/{partnership}/cases/{reference}/declare")
@Controller
@RequestScoped
public class DeclarationController {
  private static final String FIELD = "declarations";

  @Inject Casework casework;
  @Inject PageCallerResolver callers;
  @Inject PageResponses pages;

  @PathParam("partnership")
  String partnership = "";

  @PathParam("reference")
  String reference = "";

  @GET
  public Response form(
      @QueryParam("done") @Nullable String done, @Context SecurityContext security) {
    return show(200, open(security), List.of(), FlashMessage.textFor(done));
  }

  @POST
  public Response declare(MultivaluedMap<String, String> sent, @Context SecurityContext security) {
    CaseView view = open(security);
    Caller caller = view.caller();
    FormData formData = new FormData(sent);
    Set<String> declared = Set.copyOf(formData.all(FIELD));
    if (declared.isEmpty()) {
      return show(422, view, List.of(FieldError.input(FIELD, "Choose what you declare")), "");
    }
    AccessCommand command = new AccessCommand.Declare(caller.who().person(), declared);
    return OutcomePage.of(
        casework
            .access()
            .execute(caller.who(), reference, command, CommandOptionFields.options(formData)),
        done -> PageResponses.redirectTo(CaseHeader.url(caller, reference), FlashMessage.DECLARED),
        (status, reasons) ->
            show(
                status,
                open(security),
                reasons.stream().map(r -> FieldError.of(r, FIELD)).toList(),
                ""));
  }

  private Response show(int status, CaseView view, List<FieldError> wrong, String banner) {
    Caller caller = view.caller();
    if (view.toDeclare().isEmpty()) {
      return PageResponses.redirectTo(CaseHeader.url(caller, view.reference()));
    }
    return pages.show(
        status,
        "access/declare.vm",
        CaseHeader.subpage(view, "Before you see this case")
            .withBanner(banner)
            .failing(!wrong.isEmpty()),
        DeclarationPage.of(view, caller, wrong));
  }

  private CaseView open(SecurityContext security) {
    return callers.openCase(partnership, reference, security);
  }
}
