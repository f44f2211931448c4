package org.candour.web.people.sandbox.note;

import jakarta.servlet.http.HttpServletRequest;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.candour.application.common.store.PersonRow;
import org.candour.application.people.sandbox.SandboxState;
import org.candour.domain.time.LondonTime;

/**
 * The banner shown on every page of a sandbox.
 *
 * @param on whether the page belongs to a sandbox
 * @param now the sandbox's current time, formatted
 * @param policySource the policy text that it uses, described
 * @param plays the name of the user's persona
 * @param href the URL for changing the time and the persona
 */
public record SandboxBanner(
    boolean on, String now, String policySource, String plays, String href) {
  /** The request attribute that holds the sandbox state. */
  public static final String OF_REQUEST = "org.candour.sandbox";

  /** The value for pages outside a sandbox. */
  public static final SandboxBanner NONE = new SandboxBanner(false, "", "", "", "");

  /** Returns the state of the request's sandbox, if any. */
  public static Optional<SandboxState> state(HttpServletRequest request) {
    return Optional.ofNullable(request.getAttribute(OF_REQUEST)).map(SandboxState.class::cast);
  }

  /** Returns the banner for a request. */
  public static SandboxBanner of(HttpServletRequest request) {
    return state(request).map(SandboxBanner::describing).orElse(NONE);
  }

  private static SandboxBanner describing(SandboxState state) {
    String persona =
        state.people().stream()
            .filter(row -> state.plays().equals(Optional.of(row.person())))
            .map(PersonRow::name)
            .findFirst()
            .orElse("not acting as anyone yet");
    return new SandboxBanner(
        true,
        LondonTime.format(LondonTime.dayOf(state.now()))
            + ", "
            + LondonTime.formatTime(state.now()),
        SandboxState.describe(state.policySource()),
        persona,
        "/p/" + state.sandbox().value() + "/sandbox");
  }

  /** Returns how far the sandbox's clock is ahead of the given time. */
  public static Duration clockOffset(HttpServletRequest request, Instant now) {
    return state(request)
        .map(sandboxState -> Duration.between(now, sandboxState.now()))
        .orElse(Duration.ZERO);
  }
}
