package org.candour.deploy.settings;

/**
 * Thrown when the service cannot start. The message is printed to the operator without a stack
 * trace, so it must state the problem and the fix.
 */
public final class StartupException extends Exception {
  private static final long serialVersionUID = 1L;

  public StartupException(String sentence) {
    super(sentence);
  }

  /** Creates an exception whose cause is not shown with the message. */
  public StartupException(String sentence, Throwable cause) {
    super(sentence, cause);
  }
}
