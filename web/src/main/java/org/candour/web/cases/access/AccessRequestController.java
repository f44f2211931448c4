package org.candour.web.cases.access;

import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Response;
import org.candour.application.cases.access.AccessService;
import org.candour.application.common.request.Caller;
import org.candour.web.common.AbstractPageController;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.Link;
import org.candour.web.common.MenuSection;
import org.candour.web.common.Page;
import org.candour.web.common.Urls;
import org.candour.web.common.form.Control;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;

/**
 * Handles a request for access to a case, identified by its reference. The response does not reveal
 * whether the case exists.
 */
@Path("p/{partnership}/ask-access")
public class AccessRequestController extends AbstractPageController {
  private static final Control<String> CASE_REFERENCE =
      Control.text("reference").required("Enter the case reference");
  private static final Control<String> REASON =
      Control.narrative("reason", "The reason").required("Enter why you need access to the case");

  @Inject AccessService accessService;

  public record View(String action, String back) {}

  @GET
  public Response form() {
    return flow(caller()).show();
  }

  @POST
  public Response requestAccess(FormData data) {
    Caller caller = caller();
    return flow(caller)
        .submit(
            data,
            options ->
                accessService.requestAccess(
                    caller.user(), CASE_REFERENCE.get(data), REASON.get(data), options),
            caseListUrl(caller),
            FlashMessage.ASKED);
  }

  static String caseListUrl(Caller caller) {
    return Urls.inPartnership(caller, "cases");
  }

  static FormFlow flow(Caller caller) {
    return FormFlow.of(
            "access/ask.vm",
            Page.of(caller, MenuSection.CASES, "Request access to a case")
                .withBreadcrumbs(Link.to("Cases", caseListUrl(caller))),
            form -> new View(Urls.inPartnership(caller, "ask-access"), caseListUrl(caller)))
        .controls(CASE_REFERENCE, REASON)
        .refusalsAt(REASON.name());
  }
}
