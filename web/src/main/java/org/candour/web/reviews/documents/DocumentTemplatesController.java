package org.candour.web.reviews.documents;

import jakarta.enterprise.context.RequestScoped;
import jakarta.mvc.Controller;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Response;
import org.candour.application.common.request.Caller;
import org.candour.web.cases.CaseHeader;
import org.candour.web.common.AbstractController;
import org.candour.web.common.PageResponses;

/** Lists the blank forms that the policy supplies. */
@Path("p/{partnership}/document-templates")
@Controller
@RequestScoped
public class DocumentTemplatesController extends AbstractController {

  @GET
  public Response list() {
    Caller caller = caller();
    return PageResponses.show(
        "documents/templates.vm",
        CaseHeader.page(caller, "Templates"),
        DocumentTemplatesPage.of(caller));
  }
}
