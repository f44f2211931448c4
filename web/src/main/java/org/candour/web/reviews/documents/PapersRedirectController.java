package org.candour.web.reviews.documents;

import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Response;
import org.candour.application.cases.CaseView;
import org.candour.web.cases.CaseHeader;
import org.candour.web.common.AbstractPageController;
import org.candour.web.common.PageResponses;

/** Keeps a released URL working: a case's papers are listed on its Documents tab. */
@Path("p/{partnership}/cases/{reference}/papers")
public class PapersRedirectController extends AbstractPageController {
  @GET
  public Response redirect() {
    CaseView view = openCase();
    return PageResponses.redirectTo(CaseHeader.url(view) + "/documents");
  }
}
