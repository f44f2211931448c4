package org.candour.web.people.auth;

import java.util.List;
import org.candour.application.people.auth.ActiveSession;
import org.candour.domain.time.LondonTime;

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
