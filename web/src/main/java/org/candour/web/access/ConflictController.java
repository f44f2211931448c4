package org.candour.web.access;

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
import org.candour.casework.Casework;
import org.candour.casework.cases.CaseView;
import org.candour.casework.command.Command;
import org.candour.casework.request.Caller;
import org.candour.web.cases.CaseHead;
import org.candour.web.form.ErrorSummary;
import org.candour.web.form.FieldError;
import org.candour.web.form.OutcomePage;
import org.candour.web.form.Submitted;
import org.candour.web.form.TermsFields;
import org.candour.web.shared.Done;
import org.candour.web.shared.PageCallers;
import org.candour.web.shared.Pages;

/** Lets users declare their own conflict of interest, which removes their access to the case. */
@Path("p/{partnership}/cases/{reference}/conflict")
@Controller
@RequestScoped
public class ConflictController {
  private static final String REASON = "reason";

  @Inject Casework casework;
  @Inject PageCallers callers;
  @Inject Pages pages;

  @PathParam("partnership")
  String partnership = "";

  @PathParam("reference")
  String reference = "";

  @GET
  public Response form(@Context SecurityContext security) {
    return show(200, open(security), Submitted.nothing(), List.of());
  }

  @POST
  public Response declare(MultivaluedMap<String, String> sent, @Context SecurityContext security) {
    CaseView view = open(security);
    Caller caller = view.caller();
    Submitted said = new Submitted(sent);
    List<FieldError> wrong = TermsFields.overlong(REASON, said);
    if (!wrong.isEmpty()) {
      return show(422, view, said, wrong);
    }
    Command.OnAccess command =
        new Command.DeclareConflict(caller.who().person(), said.text(REASON));
    return OutcomePage.of(
        casework.access().on(caller.who(), reference, command, TermsFields.terms(said)),
        done -> Pages.goTo(AskController.list(caller), Done.CONFLICT),
        (status, reasons) ->
            show(
                status,
                open(security),
                said,
                reasons.stream().map(r -> FieldError.of(r, "")).toList()));
  }

  private Response show(int status, CaseView view, Submitted said, List<FieldError> wrong) {
    Caller caller = view.caller();
    String address = CaseHead.address(caller, view.reference());
    return pages.show(
        status,
        "access/conflict.vm",
        CaseHead.below(view, "Declare a conflict of interest").failing(!wrong.isEmpty()),
        new ConflictPage(
            CaseHead.name(view),
            address + "/conflict",
            address,
            said.text(REASON),
            UUID.randomUUID().toString(),
            ErrorSummary.of(wrong)));
  }

  private CaseView open(SecurityContext security) {
    return callers.openCase(partnership, reference, security);
  }
}
