package org.candour.http;

/** The kinds of request that the request filters reject before any partnership is involved. */
public enum Rejection {
  /**
   * A form that failed the CSRF check: it came from another site, or its page was left open too
   * long.
   */
  FORM("A form that is not known to be of an open page was turned away"),
  /** An invalid token. */
  TOKEN("A token that does not hold was turned away"),
  /** A request that exceeded a rate limit. */
  FLOOD("Something that was asked too often in a short time was turned away");

  private final String words;

  Rejection(String words) {
    this.words = words;
  }

  String words() {
    return words;
  }
}
