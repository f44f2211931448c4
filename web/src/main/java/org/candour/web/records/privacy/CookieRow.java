package org.candour.web.records.privacy;

import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.candour.application.people.auth.SessionLimits;
import org.candour.http.OidcLogin;
import org.candour.http.PublicUrl;
import org.candour.http.ServiceCookie;
import org.candour.web.people.auth.SessionEndedPage;

/** A cookie as the privacy notice describes it. */
public record CookieRow(String name, String purpose, String life) {
  private static final String BROWSER_SESSION = "When you close your browser";

  static List<CookieRow> all(PublicUrl address, SessionLimits limits) {
    return Stream.of(ServiceCookie.values())
        .map(cookie -> of(cookie, cookie.nameAt(address), limits))
        .toList();
  }

  private static CookieRow of(ServiceCookie cookie, String name, SessionLimits limits) {
    return switch (cookie) {
      case SESSION -> new CookieRow(name, "Keeps you signed in.", BROWSER_SESSION);
      case CSRF ->
          new CookieRow(
              name, "Stops other websites from sending forms in your name.", BROWSER_SESSION);
      case REFERRAL ->
          new CookieRow(
              name, "Finds your unsent answers on the public referral form.", BROWSER_SESSION);
      case SAVED_FORMS ->
          new CookieRow(
              name,
              "Brings back your answers if you go back to a form, or your session ends.",
              after(limits.kept()));
      case SIGN_IN_ATTEMPT ->
          new CookieRow(
              name + "…",
              "Links the start and end of signing in.",
              after(OidcLogin.TIME_TO_SIGN_IN) + ", or when you have signed in");
    };
  }

  private static String after(Duration life) {
    return "After " + SessionEndedPage.formatDuration(life);
  }
}
