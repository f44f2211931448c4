package org.candour.web.work.worklist;

import jakarta.enterprise.context.RequestScoped;
import jakarta.mvc.Controller;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Response;
import org.candour.web.common.AbstractController;
import org.candour.web.common.PageResponses;
import org.candour.web.common.Urls;

/** Redirects the address of the former page of approvals, which are on the home page. */
@Path("p/{partnership}/approvals")
@Controller
@RequestScoped
public class ApprovalsController extends AbstractController {

  @GET
  public Response show() {
    return PageResponses.redirectTo(Urls.inPartnership(caller(), "work"));
  }
}
