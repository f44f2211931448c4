package org.candour.application.common.security;

import java.util.Locale;
import java.util.logging.Level;

/** The kinds of security event. Operators filter on their codes, so do not rename a constant. */
public enum SecurityEvent {
  SIGN_IN("A user signed in", false),
  SIGN_IN_FAILED("A sign-in failed", true),
  SIGN_OUT("A user signed out", false),
  SESSIONS_ENDED("A user's sessions were ended", false),
  TOKEN_REJECTED("A token was rejected", true),
  ACCESS_REFUSED("A request was refused, or named nothing that the user can see", true),
  CSRF_REJECTED("A form was rejected", true),
  RATE_LIMITED("A request was over a rate limit", true),
  ROLE_CHANGED("A role was given, changed or ended", false),
  DATA_EXPORTED("A file was downloaded", false),
  DATA_ERASED("Personal data was erased", false),
  UPLOAD_INFECTED("The virus scanner found an infected upload", true);

  private final String message;
  private final boolean warning;

  SecurityEvent(String message, boolean warning) {
    this.message = message;
    this.warning = warning;
  }

  /** Returns the value of the log's {@code event} field, such as {@code sign-in}. */
  public String code() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  String message() {
    return message;
  }

  Level level() {
    return warning ? Level.WARNING : Level.INFO;
  }
}
