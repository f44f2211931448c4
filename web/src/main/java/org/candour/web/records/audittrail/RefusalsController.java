package org.candour.web.records.audittrail;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.mvc.Controller;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.SecurityContext;
import org.candour.application.Casework;
import org.candour.application.common.request.Caller;
import org.candour.application.common.request.ListRows;
import org.candour.application.records.audittrail.RefusedCommandView;
import org.candour.web.common.Link;
import org.candour.web.common.MenuSection;
import org.candour.web.common.Page;
import org.candour.web.common.PageCallerResolver;
import org.candour.web.common.PageResponses;
import org.candour.web.common.Urls;

/** Shows a partnership's refused commands to the business unit and the scrutineer. */
@Path("p/{partnership}/refusals")
@Controller
@RequestScoped
public class RefusalsController {
  @Inject Casework casework;
  @Inject PageCallerResolver callers;
  @Inject PageResponses pages;

  @GET
  public Response show(
      @PathParam("partnership") String partnership,
      @QueryParam("page") @DefaultValue("1") int page,
      @Context SecurityContext security) {
    Caller caller = callers.requireCaller(partnership, security);
    ListRows.Page<RefusedCommandView> refused =
        casework
            .auditTrail()
            .refusals(caller.who(), Math.max(1, page))
            .orElseThrow(NotFoundException::new);
    return pages.show(
        "audittrail/refusals.vm",
        Page.of(caller, MenuSection.SCRUTINY, "Refused actions")
            .withBreadcrumbs(Link.to("Scrutiny", Urls.of("p", partnership, "scrutiny"))),
        RefusalsPage.of(refused, caller));
  }
}
