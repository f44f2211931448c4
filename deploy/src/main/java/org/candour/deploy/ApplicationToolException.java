package org.candour.deploy;

/**
 * An unexpected failure in one of the {@link ApplicationTools}. Its message names only the type of
 * the cause, whose own message may contain personal data.
 */
final class ApplicationToolException extends Exception {
  private static final long serialVersionUID = 1L;

  private final String reason;

  ApplicationToolException(Throwable cause) {
    super(cause.getClass().getName(), cause);
    // read while the class loader is open, because the message may need a class not yet loaded
    this.reason = firstMessageLine(cause);
  }

  /** Returns the first line of the cause's message. */
  String reason() {
    return reason;
  }

  static String firstMessageLine(Throwable failure) {
    return String.valueOf(failure.getMessage()).lines().findFirst().orElse("no reason was given");
  }
}
