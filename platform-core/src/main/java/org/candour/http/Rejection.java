package org.candour.http;

/** The kinds of request that the request filters reject before any partnership is involved. */
public enum Rejection {
  /**
   * A form that failed the CSRF check: it came from another site, or its page was left open too
   * long.
   */
  FORM("A form with an invalid or expired security token was rejected"),
  /** An invalid token. */
  TOKEN("An invalid token was rejected"),
  /** A request that exceeded a rate limit. */
  FLOOD("A request over the rate limit was rejected");

  private final String words;

  Rejection(String words) {
    this.words = words;
  }

  String words() {
    return words;
  }
}
