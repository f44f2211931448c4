package org.candour.web.people.auth;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import org.candour.application.people.auth.SessionLimits;
import org.candour.web.common.PageClock;
import org.candour.web.common.PublicPage;
import org.candour.web.common.SessionExpiryView;

/**
 * Tells page scripts how many seconds of the session remain, or 0 once it has ended. A GET does not
 * count as activity; a POST extends the session.
 */
@Path("session")
@RequestScoped
@PublicPage
public class SessionTimeoutResource {
  @Inject SessionLimits limits;
  @Inject PageClock clock;

  @GET
  @Produces(MediaType.TEXT_PLAIN)
  public String left(@Context HttpServletRequest request) {
    return Long.toString(SessionExpiryView.of(request, limits, clock.sessionInstant()).left());
  }

  /**
   * Keeps the session alive. Like any page request, the POST has already extended it before
   * reaching this method.
   */
  @POST
  @Produces(MediaType.TEXT_PLAIN)
  public String keepAlive(@Context HttpServletRequest request) {
    return left(request);
  }
}
