package org.candour.web.sandbox.note;

import jakarta.servlet.http.HttpServletRequest;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.candour.casework.store.PersonRow;
import org.candour.operating.sandbox.SandboxState;
import org.candour.time.Civil;

/**
 * The banner shown on every page of a sandbox.
 *
 * @param on whether the page belongs to a sandbox
 * @param now the sandbox's current time, formatted
 * @param goesBy the policy text that it uses, described
 * @param plays the name of the user's persona
 * @param href the URL for changing the time and the persona
 */
public record SandboxNote(boolean on, String now, String goesBy, String plays, String href) {
  /** The request attribute that holds the sandbox state. */
  public static final String OF_REQUEST = "org.candour.sandbox";

  /** The value for pages outside a sandbox. */
  public static final SandboxNote NONE = new SandboxNote(false, "", "", "", "");

  /** Returns the state of the request's sandbox, if any. */
  public static Optional<SandboxState> state(HttpServletRequest request) {
    return Optional.ofNullable(request.getAttribute(OF_REQUEST)).map(SandboxState.class::cast);
  }

  /** Returns the banner for a request. */
  public static SandboxNote of(HttpServletRequest request) {
    return state(request)
        .map(
            its ->
                new SandboxNote(
                    true,
                    Civil.words(Civil.dayOf(its.now())) + ", " + Civil.timeOf(its.now()),
                    SandboxState.words(its.goesBy()),
                    its.plays()
                        .flatMap(
                            who ->
                                its.people().stream()
                                    .filter(one -> one.person().equals(who))
                                    .map(PersonRow::name)
                                    .findFirst())
                        .orElse("nobody yet"),
                    "/p/" + its.sandbox().value() + "/sandbox"))
        .orElse(NONE);
  }

  /** Returns how far the sandbox's clock is ahead of the given time. */
  public static Duration ahead(HttpServletRequest request, Instant now) {
    return state(request).map(its -> Duration.between(now, its.now())).orElse(Duration.ZERO);
  }
}
