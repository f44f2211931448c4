package org.candour.http;

/** Thrown when sign-in fails, with a reason that can be shown to the user. */
public final class LoginFailedException extends Exception {
  private static final long serialVersionUID = 1L;

  public enum Why {
    /** The OIDC provider is unavailable or its response is unreadable. */
    SILENT,
    /** The user or the OIDC provider declined. */
    REFUSED,
    /** The attempt was started in another browser, has expired or was never started. */
    NOT_BEGUN,
    /** The provider's response could not be verified. */
    UNPROVEN
  }

  private final Why why;

  /**
   * Creates the exception with a cause. The message is logged and must not contain personal data.
   */
  public LoginFailedException(Why why, String message) {
    super(message);
    this.why = why;
  }

  /**
   * Creates the exception with a cause. The message is logged and must not contain personal data.
   */
  public LoginFailedException(Why why, String message, Throwable cause) {
    super(message, cause);
    this.why = why;
  }

  public Why why() {
    return why;
  }
}
