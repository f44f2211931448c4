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
import org.candour.application.cases.CaseView;
import org.candour.application.reviews.documents.DocumentsView;
import org.candour.web.cases.CaseHeader;
import org.candour.web.cases.access.DeclarationLinks;
import org.candour.web.common.PageCallerResolver;
import org.candour.web.common.PageResponses;

/** Shows the documents of a case's reviews. */
@Path("p/{partnership}/cases/{reference}/report")
@Controller
@RequestScoped
public class ReportTabController {
  @Inject Casework casework;
  @Inject PageResponses pages;

  @GET
  public Response tab(
      @PathParam("partnership") String partnership,
      @PathParam("reference") String reference,
      @Context SecurityContext security) {
    DocumentsView all =
        casework
            .documents()
            .view(PageCallerResolver.tenantUser(partnership, security), reference)
            .orElseThrow(NotFoundException::new);
    CaseView view = all.caseView();
    if (!view.toDeclare().isEmpty()) {
      String here = CaseHeader.url(view.caller(), view.reference()) + "/report";
      return PageResponses.redirectTo(DeclarationLinks.url(view.caller(), view.reference(), here));
    }
    return pages.show(
        "documents/report.vm", CaseHeader.subpage(view, "Report"), ReportTabPage.of(all));
  }
}
