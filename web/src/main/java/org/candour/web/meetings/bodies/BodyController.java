package org.candour.web.meetings.bodies;

import jakarta.enterprise.context.RequestScoped;
import jakarta.mvc.Controller;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.Response;
import org.candour.web.common.AbstractController;
import org.candour.web.common.PageResponses;

/** Redirects a body's former address to its group's page. */
@Path("p/{partnership}/bodies/{body}")
@Controller
@RequestScoped
public class BodyController extends AbstractController {
  @GET
  public Response show(@PathParam("body") String body) {
    require(caller().framework().bodies().containsKey(body));
    return PageResponses.redirectTo(BodyPage.url(caller(), body));
  }
}
