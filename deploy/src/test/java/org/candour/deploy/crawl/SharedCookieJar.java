package org.candour.deploy.crawl;

import java.util.List;
import java.util.concurrent.atomic.AtomicReference;

/**
 * The cookies of a browser that all users share in turn, so that what it keeps from one user is
 * sent with the next user's requests.
 */
final class SharedCookieJar {
  private static final String KEPT = "candour-kept=";

  private final AtomicReference<String> kept = new AtomicReference<>("");

  /** Stores the cookie that holds the key to saved forms. */
  void take(List<String> cookies) {
    cookies.stream()
        .filter(cookie -> cookie.startsWith(KEPT))
        .map(cookie -> cookie.replaceFirst(";.*", ""))
        .forEach(kept::set);
  }

  /** Returns the cookies sent in addition to the session cookie. */
  String cookies() {
    return kept.get().isEmpty() ? "" : "; " + kept.get();
  }
}
