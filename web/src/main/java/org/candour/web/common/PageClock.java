package org.candour.web.common;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import java.time.Instant;
import java.time.InstantSource;
import org.candour.web.people.sandbox.note.SandboxBanner;

/**
 * Supplies the current time for overdue markers in lists and for the session countdown. Case pages
 * use the time of their assessment instead.
 */
@ApplicationScoped
public class PageClock {
  @Inject InstantSource clock;
  @Inject HttpServletRequest request;

  /** Returns the current time, plus the sandbox's clock offset on a sandbox page. */
  public Instant instant() {
    Instant now = clock.instant();
    return now.plus(SandboxBanner.clockOffset(request, now));
  }

  /** Returns the current time without any sandbox offset, for session expiry. */
  public Instant sessionInstant() {
    return clock.instant();
  }
}
