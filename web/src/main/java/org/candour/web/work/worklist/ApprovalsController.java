package org.candour.web.work.worklist;

import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Response;
import org.candour.web.common.AbstractPageController;
import org.candour.web.common.PageResponses;
import org.candour.web.common.Urls;

/** Redirects the address of the former page of approvals, which are on the home page. */
@Path("p/{partnership}/approvals")
public class ApprovalsController extends AbstractPageController {

  @GET
  public Response show() {
    return PageResponses.redirectTo(Urls.inPartnership(caller(), "work"));
  }
}
