package org.candour.web.reviews.documents;

import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Response;
import org.candour.application.common.request.Caller;
import org.candour.web.cases.CaseHeader;
import org.candour.web.common.AbstractPageController;
import org.candour.web.common.PageResponses;

/** Lists the blank forms that the policy supplies. */
@Path("p/{partnership}/document-templates")
public class DocumentTemplatesController extends AbstractPageController {

  @GET
  public Response list() {
    Caller caller = caller();
    return PageResponses.show(
        "documents/templates.vm",
        CaseHeader.page(caller, "Templates"),
        DocumentTemplatesPage.of(caller));
  }
}
