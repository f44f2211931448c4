package org.candour.web.refusals;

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
import org.candour.casework.Casework;
import org.candour.casework.record.RefusedCommandView;
import org.candour.casework.request.Caller;
import org.candour.casework.request.ListRows;
import org.candour.web.shared.Link;
import org.candour.web.shared.MenuSection;
import org.candour.web.shared.Page;
import org.candour.web.shared.PageCallerResolver;
import org.candour.web.shared.PageResponses;
import org.candour.web.shared.Urls;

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
            .record()
            .refusals(caller.who(), Math.max(1, page))
            .orElseThrow(NotFoundException::new);
    return pages.show(
        "refusals/refusals.vm",
        Page.of(caller, MenuSection.SCRUTINY, "What was refused")
            .withBreadcrumbs(Link.to("Scrutiny", Urls.of("p", partnership, "scrutiny"))),
        RefusalsPage.of(refused, caller));
  }
}
