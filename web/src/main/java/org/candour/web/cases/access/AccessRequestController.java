package org.candour.web.cases.access;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.mvc.Controller;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Response;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.candour.application.cases.access.AccessService;
import org.candour.application.common.request.Caller;
import org.candour.web.common.AbstractController;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.Link;
import org.candour.web.common.MenuSection;
import org.candour.web.common.Page;
import org.candour.web.common.PageResponses;
import org.candour.web.common.Urls;
import org.candour.web.common.form.CommandOptionFields;
import org.candour.web.common.form.ErrorSummary;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.OutcomePage;

/**
 * Handles a request for access to a case, identified by its reference. The response does not reveal
 * whether the case exists.
 */
@Path("p/{partnership}/ask-access")
@Controller
@RequestScoped
public class AccessRequestController extends AbstractController {
  @Inject AccessService accessService;

  @GET
  public Response form() {
    return show(200, caller(), FormData.empty(), List.of());
  }

  @POST
  public Response requestAccess(FormData formData) {
    Caller caller = caller();
    List<FieldError> errors =
        new ArrayList<>(CommandOptionFields.checkLength(AccessRequestPage.REASON, formData));
    if (formData.text(AccessRequestPage.REASON).isEmpty()) {
      errors.add(
          FieldError.input(AccessRequestPage.REASON, "Enter why you need access to the case"));
    }
    if (formData.text(AccessRequestPage.REFERENCE).isEmpty()) {
      errors.add(0, FieldError.input(AccessRequestPage.REFERENCE, "Enter the case reference"));
    }
    if (!errors.isEmpty()) {
      return show(422, caller, formData, errors);
    }
    return OutcomePage.of(
        accessService.requestAccess(
            caller.user(),
            formData.text(AccessRequestPage.REFERENCE),
            formData.text(AccessRequestPage.REASON),
            CommandOptionFields.options(formData)),
        asked -> PageResponses.redirectTo(caseListUrl(caller), FlashMessage.ASKED),
        (status, reasons) ->
            show(
                status,
                caller,
                formData,
                reasons.stream().map(r -> FieldError.of(r, AccessRequestPage.REASON)).toList()));
  }

  static String caseListUrl(Caller caller) {
    return Urls.of("p", caller.user().partnership().value(), "cases");
  }

  private Response show(int status, Caller caller, FormData formData, List<FieldError> errors) {
    return PageResponses.show(
        status,
        "access/ask.vm",
        Page.of(caller, MenuSection.CASES, "Request access to a case")
            .withBreadcrumbs(Link.to("Cases", caseListUrl(caller)))
            .failing(!errors.isEmpty()),
        new AccessRequestPage(
            Urls.of("p", caller.user().partnership().value(), "ask-access"),
            caseListUrl(caller),
            formData.text(AccessRequestPage.REFERENCE),
            formData.text(AccessRequestPage.REASON),
            UUID.randomUUID().toString(),
            ErrorSummary.of(errors)));
  }
}
