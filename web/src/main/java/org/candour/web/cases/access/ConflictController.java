package org.candour.web.cases.access;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.mvc.Controller;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MultivaluedMap;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.SecurityContext;
import java.util.List;
import java.util.UUID;
import org.candour.application.Casework;
import org.candour.application.cases.CaseView;
import org.candour.application.common.command.AccessCommand;
import org.candour.application.common.request.Caller;
import org.candour.web.cases.CaseHeader;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.PageCallerResolver;
import org.candour.web.common.PageResponses;
import org.candour.web.common.form.CommandOptionFields;
import org.candour.web.common.form.ErrorSummary;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.OutcomePage;

/** Lets users declare their own conflict of interest, which removes their access to the case. */
@Path("p/{partnership}/cases/{reference}/conflict")
@Controller
@RequestScoped
public class ConflictController {
  private static final String REASON = "reason";

  @Inject Casework casework;
  @Inject PageCallerResolver callers;
  @Inject PageResponses pages;

  @PathParam("partnership")
  String partnership = "";

  @PathParam("reference")
  String reference = "";

  @GET
  public Response form(@Context SecurityContext security) {
    return show(200, open(security), FormData.empty(), List.of());
  }

  @POST
  public Response declare(MultivaluedMap<String, String> sent, @Context SecurityContext security) {
    CaseView view = open(security);
    Caller caller = view.caller();
    FormData formData = new FormData(sent);
    List<FieldError> wrong = CommandOptionFields.checkLength(REASON, formData);
    if (!wrong.isEmpty()) {
      return show(422, view, formData, wrong);
    }
    AccessCommand command =
        new AccessCommand.DeclareConflict(caller.who().person(), formData.text(REASON));
    return OutcomePage.of(
        casework
            .access()
            .execute(caller.who(), reference, command, CommandOptionFields.options(formData)),
        done ->
            PageResponses.redirectTo(
                AccessRequestController.caseListUrl(caller), FlashMessage.CONFLICT),
        (status, reasons) ->
            show(
                status,
                open(security),
                formData,
                reasons.stream().map(r -> FieldError.of(r, "")).toList()));
  }

  private Response show(int status, CaseView view, FormData formData, List<FieldError> wrong) {
    Caller caller = view.caller();
    String address = CaseHeader.url(caller, view.reference());
    return pages.show(
        status,
        "access/conflict.vm",
        CaseHeader.subpage(view, "Declare a conflict of interest").failing(!wrong.isEmpty()),
        new ConflictPage(
            CaseHeader.name(view),
            address + "/conflict",
            address,
            formData.text(REASON),
            UUID.randomUUID().toString(),
            ErrorSummary.of(wrong)));
  }

  private CaseView open(SecurityContext security) {
    return callers.openCase(partnership, reference, security);
  }
}
