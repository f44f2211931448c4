package org.candour.web.access;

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
import jakarta.ws.rs.core.UriBuilder;
import jakarta.ws.rs.core.UriInfo;
import java.util.List;
import org.candour.casework.Casework;
import org.candour.casework.access.AccessView;
import org.candour.casework.command.Command;
import org.candour.casework.command.Terms;
import org.candour.casework.request.Caller;
import org.candour.web.cases.CaseHead;
import org.candour.web.form.FieldError;
import org.candour.web.form.OutcomePage;
import org.candour.web.form.Submitted;
import org.candour.web.form.TermsFields;
import org.candour.web.shared.Done;
import org.candour.web.shared.PageCallers;
import org.candour.web.shared.Pages;
import org.jspecify.annotations.Nullable;

/**
 * The page that manages access to a case. It is for users who answer access requests or record
 * others' conflicts of interest, and for an agency's contact to name who else responds for the
 * agency.
 */
@Path("p/{partnership}/cases/{reference}/access")
@Controller
@RequestScoped
public class AccessController {
  private static final String FORMS =
      "{what: give|refuse|end|conflict|conflict-ended|contact|answers|no-longer}";

  @Inject Casework casework;
  @Inject PageCallers callers;
  @Inject Pages pages;

  @PathParam("partnership")
  String partnership = "";

  @PathParam("reference")
  String reference = "";

  @GET
  public Response show(
      @QueryParam("done") @Nullable String done, @Context SecurityContext security) {
    Caller caller = callers.enter(partnership, security);
    return show(200, caller, Submitted.nothing(), List.of(), Done.words(done));
  }

  /** Redirects a GET on a form's action URL to the page, provided that the caller may see it. */
  @GET
  @Path(FORMS)
  public Response form(@Context UriInfo asked, @Context SecurityContext security) {
    Caller caller = callers.enter(partnership, security);
    AccessView view = view(caller);
    return Response.seeOther(
            UriBuilder.fromPath(CaseHead.address(caller, view.reference()) + "/access")
                .replaceQuery(asked.getRequestUri().getRawQuery())
                .build())
        .build();
  }

  /** Handles one submitted form, such as a response to a request or a conflict of interest. */
  @POST
  @Path(FORMS)
  public Response say(
      @PathParam("what") String what,
      MultivaluedMap<String, String> sent,
      @Context SecurityContext security) {
    Caller caller = callers.enter(partnership, security);
    Submitted said = new Submitted(sent);
    AccessForm form = new AccessForm(what, said);
    List<FieldError> wrong = form.wrong();
    if (!wrong.isEmpty()) {
      return show(422, caller, said, wrong, "");
    }
    Terms terms = TermsFields.terms(said);
    boolean together = view(caller).together().isPresent() && form.isAnswer();
    Command.OnAccess command =
        together ? Command.AgreeOnAccess.forTheirPart(form.command()) : form.command();
    return OutcomePage.of(
        casework.access().on(caller.who(), reference, command, terms),
        done ->
            done.open()
                ? Pages.goTo(
                    CaseHead.address(caller, reference) + "/access",
                    together ? Done.AGREED : Done.ACCESS)
                : Pages.goTo(AskController.list(caller), Done.CONFLICT),
        (status, reasons) ->
            show(status, caller, said, reasons.stream().map(form::wrong).toList(), ""));
  }

  private Response show(
      int status, Caller caller, Submitted said, List<FieldError> wrong, String banner) {
    AccessView view = view(caller);
    return pages.show(
        status,
        "access/access.vm",
        CaseHead.below(caller, view.reference(), view.title(), "Who may open this case")
            .saying(banner)
            .failing(!wrong.isEmpty()),
        AccessPage.of(view, CaseHead.address(caller, view.reference()), said, wrong));
  }

  private AccessView view(Caller caller) {
    return casework.access().view(caller.who(), reference).orElseThrow(NotFoundException::new);
  }
}
