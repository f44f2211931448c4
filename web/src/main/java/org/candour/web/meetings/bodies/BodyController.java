package org.candour.web.meetings.bodies;

import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Response;
import org.candour.web.common.AbstractPageController;
import org.candour.web.common.PageResponses;

/** Redirects a body's former address to its group's page. */
@Path("p/{partnership}/bodies/{body}")
public class BodyController extends AbstractPageController {
  @GET
  public Response show() {
    require(caller().framework().bodies().containsKey(body));
    return PageResponses.redirectTo(BodyPage.url(caller(), body));
  }
}
