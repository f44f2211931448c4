package org.candour.web.cases.access;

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
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.UriBuilder;
import jakarta.ws.rs.core.UriInfo;
import java.util.List;
import java.util.Optional;
import org.candour.application.cases.access.AccessService;
import org.candour.application.cases.access.AccessView;
import org.candour.application.common.command.AccessCommand;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.request.Caller;
import org.candour.application.work.home.HomeService;
import org.candour.web.cases.CaseHeader;
import org.candour.web.common.AbstractController;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.PageResponses;
import org.candour.web.common.form.CommandOptionFields;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.OutcomePage;
import org.jspecify.annotations.Nullable;

/**
 * The page that manages access to a case. It is for users who answer access requests or record
 * others' conflicts of interest, and for an agency's contact to name who else responds for the
 * agency.
 */
@Path("p/{partnership}/cases/{reference}/access")
@Controller
@RequestScoped
public class AccessController extends AbstractController {
  private static final String FORMS =
      "{what: give|refuse|end|conflict|conflict-ended|contact|answers|no-longer}";

  @Inject AccessService accessService;
  @Inject HomeService homeService;

  @GET
  public Response show(@QueryParam("done") @Nullable String done) {
    Caller caller = caller();
    return show(200, caller, FormData.empty(), List.of(), FlashMessage.textFor(done));
  }

  /** Redirects a GET on a form's action URL to the page, provided that the caller may see it. */
  @GET
  @Path(FORMS)
  public Response form(@Context UriInfo uriInfo) {
    Caller caller = caller();
    AccessView view = view(caller);
    return Response.seeOther(
            UriBuilder.fromPath(CaseHeader.url(caller, view.reference()) + "/access")
                .replaceQuery(uriInfo.getRequestUri().getRawQuery())
                .build())
        .build();
  }

  /** Handles one submitted form, such as a response to a request or a conflict of interest. */
  @POST
  @Path(FORMS)
  public Response submit(@PathParam("what") String what, FormData formData) {
    Caller caller = caller();
    AccessForm form = new AccessForm(what, formData);
    List<FieldError> errors = form.errors();
    if (!errors.isEmpty()) {
      return show(422, caller, formData, errors, "");
    }
    CommandOptions options = CommandOptionFields.options(formData);
    boolean together = view(caller).together().isPresent() && form.isAnswer();
    AccessCommand command =
        together ? AccessCommand.AgreeOnAccess.asMemberAgreement(form.command()) : form.command();
    return OutcomePage.of(
        accessService.execute(caller.user(), reference, command, options),
        done ->
            done.open()
                ? PageResponses.redirectTo(
                    CaseHeader.url(caller, reference) + "/access",
                    together ? FlashMessage.AGREED : FlashMessage.ACCESS)
                : PageResponses.redirectTo(
                    AccessRequestController.caseListUrl(caller), FlashMessage.CONFLICT),
        (status, reasons) ->
            show(status, caller, formData, reasons.stream().map(form::errors).toList(), ""));
  }

  private Response show(
      int status, Caller caller, FormData formData, List<FieldError> errors, String banner) {
    AccessView view = view(caller);
    return PageResponses.show(
        status,
        "access/access.vm",
        CaseHeader.subpage(caller, view.reference(), view.title(), "Who can see this case")
            .withBanner(banner)
            .failing(!errors.isEmpty()),
        AccessPage.of(
            view,
            CaseHeader.url(caller, view.reference()),
            formData,
            errors,
            caller.inBusinessUnit()
                ? Optional.empty()
                : homeService.contact(caller.user(), reference)));
  }

  private AccessView view(Caller caller) {
    return accessService.view(caller.user(), reference).orElseThrow(NotFoundException::new);
  }
}
