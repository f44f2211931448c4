package org.candour.web.people.auth;

import jakarta.inject.Inject;
import jakarta.ws.rs.FormParam;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.Optional;
import org.candour.application.people.auth.ActiveSession;
import org.candour.application.people.auth.SessionService;
import org.candour.domain.time.LondonTime;
import org.candour.http.SessionCookie;
import org.candour.web.common.AbstractPageController;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.Page;
import org.candour.web.common.PageResponses;
import org.jspecify.annotations.Nullable;

/** Lists the user's own active sessions and lets them end the others. */
@Path("sessions")
public class ActiveSessionsController extends AbstractPageController {
  private static final String ADDRESS = "/sessions";

  @Inject SessionService sessions;

  @GET
  public Response list() {
    List<ActiveSession> all =
        SessionCookie.in(request).map(sessions::activeSessions).orElse(List.<ActiveSession>of());
    return PageResponses.show(
        "auth/sessions.vm", Page.plain("Where you are signed in"), ActiveSessionsPage.of(all));
  }

  /**
   * Ends one other session, or all of them if none is named. A session that has already ended
   * counts as success.
   */
  @POST
  public Response end(@FormParam("which") @Nullable String which) {
    Optional<String> handle = Optional.ofNullable(which).filter(w -> !w.isEmpty());
    SessionCookie.in(request).ifPresent(here -> sessions.endOtherSessions(here, handle));
    return PageResponses.redirectTo(ADDRESS, FlashMessage.SIGNED_OUT);
  }

  /**
   * View model listing the user's active sessions.
   *
   * @param elsewhere whether there are sessions other than the current one
   */
  public record ActiveSessionsPage(List<Line> lines, boolean elsewhere) {
    public record Line(String handle, String since, String seen, boolean here) {}

    static ActiveSessionsPage of(List<ActiveSession> all) {
      return new ActiveSessionsPage(
          all.stream()
              .map(
                  activeSession ->
                      new Line(
                          activeSession.handle(),
                          LondonTime.format(activeSession.since()),
                          LondonTime.format(activeSession.seen()),
                          activeSession.here()))
              .toList(),
          all.stream().anyMatch(activeSession -> !activeSession.here()));
    }
  }
}
