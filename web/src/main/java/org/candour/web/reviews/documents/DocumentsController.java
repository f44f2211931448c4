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
import org.candour.application.cases.CaseView;
import org.candour.application.cases.files.AttachmentService;
import org.candour.application.cases.files.AttachmentTarget;
import org.candour.application.cases.files.FilesView;
import org.candour.web.cases.CaseHeader;
import org.candour.web.cases.access.DeclarationLinks;
import org.candour.web.common.PageCallerResolver;
import org.candour.web.common.PageResponses;

/** Lists the documents of a case that the user may see. */
@Path("p/{partnership}/cases/{reference}/documents")
@Controller
@RequestScoped
public class DocumentsController {

  @Inject AttachmentService attachments;
  @Inject PageResponses pages;

  @GET
  public Response documents(
      @PathParam("partnership") String partnership,
      @PathParam("reference") String reference,
      @Context SecurityContext security) {
    FilesView files =
        attachments
            .list(
                PageCallerResolver.tenantUser(partnership, security),
                new AttachmentTarget.InCase(reference))
            .orElseThrow(NotFoundException::new);
    CaseView view = files.inCase().orElseThrow();
    if (!view.toDeclare().isEmpty()) {
      String here = CaseHeader.url(view.caller(), view.reference()) + "/documents";
      return PageResponses.redirectTo(DeclarationLinks.url(view.caller(), view.reference(), here));
    }
    return pages.show(
        "documents/documents.vm", CaseHeader.subpage(view, "Documents"), DocumentsPage.of(files));
  }
}
