package org.candour.web.common;

import jakarta.servlet.http.HttpServletRequest;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.candour.application.people.auth.SessionLimits;
import org.candour.application.people.auth.SessionState;
import org.candour.domain.time.LondonTime;

/**
 * Session expiry details included in every page.
 *
 * @param present whether a user is signed in
 * @param ends the formatted time at which the session expires without further activity
 * @param left seconds until expiry when the page was rendered
 * @param warning how many seconds before expiry the page shows a warning
 * @param last whether the session can no longer be extended
 */
public record SessionExpiryView(
    boolean present, String ends, long left, long warning, boolean last) {
  /** Used when no user is signed in. */
  public static final SessionExpiryView NONE = new SessionExpiryView(false, "", 0, 0, false);

  /** Describes the request's session at the given time. */
  public static SessionExpiryView of(
      HttpServletRequest request, SessionLimits limits, Instant now) {
    return Optional.ofNullable(request.getAttribute(SessionState.OF_REQUEST))
        .map(SessionState.class::cast)
        .filter(SessionState::signedIn)
        .map(sessionState -> of(sessionState, limits, now))
        .orElse(NONE);
  }

  /** Describes a session at the given time. */
  public static SessionExpiryView of(SessionState of, SessionLimits limits, Instant now) {
    return new SessionExpiryView(
        of.signedIn(),
        LondonTime.formatTime(of.ends()),
        Math.max(0, Duration.between(now, of.ends()).toSeconds()),
        limits.warning().toSeconds(),
        of.last());
  }
}
