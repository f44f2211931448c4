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
  /** A token of another type, such as {@code at+jwt}. */
  TOKEN_TYPE("A rejected token did not have the required header typ: JWT"),
  /** A token without an id. */
  TOKEN_WITHOUT_JTI("A rejected token lacked the required claim jti"),
  /** A token without an issue time. */
  TOKEN_WITHOUT_IAT("A rejected token lacked the required claim iat"),
  /** A valid token that shows neither a second factor nor a service account. */
  SINGLE_FACTOR("A token without a second factor in amr was rejected (candour.sign-in.mfa)"),
  /** A request that exceeded a rate limit. */
  FLOOD("A request over the rate limit was rejected");

  private final String displayText;

  Rejection(String text) {
    this.displayText = text;
  }

  String displayText() {
    return displayText;
  }
}
