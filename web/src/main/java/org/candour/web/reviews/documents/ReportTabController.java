package org.candour.web.reviews.documents;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.mvc.Controller;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Response;
import org.candour.application.cases.CaseView;
import org.candour.application.reviews.documents.DocumentService;
import org.candour.application.reviews.documents.DocumentsView;
import org.candour.web.cases.CaseHeader;
import org.candour.web.cases.access.DeclarationLinks;
import org.candour.web.common.AbstractController;
import org.candour.web.common.PageResponses;

/** Shows the documents of a case's reviews. */
@Path("p/{partnership}/cases/{reference}/report")
@Controller
@RequestScoped
public class ReportTabController extends AbstractController {
  @Inject DocumentService documentService;

  @GET
  public Response tab() {
    DocumentsView all = documentService.view(user(), reference).orElseThrow(NotFoundException::new);
    CaseView view = all.caseView();
    if (!view.toDeclare().isEmpty()) {
      String here = CaseHeader.url(view.caller(), view.reference()) + "/report";
      return PageResponses.redirectTo(DeclarationLinks.url(view.caller(), view.reference(), here));
    }
    return PageResponses.show(
        "documents/report.vm", CaseHeader.subpage(view, "Report"), ReportTabPage.of(all));
  }
}
