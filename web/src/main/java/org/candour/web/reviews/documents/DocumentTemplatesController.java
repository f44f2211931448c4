package org.candour.web.reviews.documents;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.mvc.Controller;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.SecurityContext;
import org.candour.application.Casework;
import org.candour.application.common.request.Caller;
import org.candour.web.cases.CaseHeader;
import org.candour.web.common.PageCallerResolver;
import org.candour.web.common.PageResponses;

/** Lists the blank forms that the policy supplies. */
@Path("p/{partnership}/document-templates")
@Controller
@RequestScoped
public class DocumentTemplatesController {
  @Inject Casework casework;
  @Inject PageResponses pages;

  @GET
  public Response list(
      @PathParam("partnership") String partnership, @Context SecurityContext security) {
    Caller caller =
        casework
            .partnerships()
            .caller(PageCallerResolver.tenantUser(partnership, security))
            .orElseThrow(NotFoundException::new);
    return pages.show(
        "documents/templates.vm",
        CaseHeader.page(caller, "Templates"),
        DocumentTemplatesPage.of(caller));
  }
}
