package org.candour.deploy.signin;

/** A reason why an organisation cannot be added, worded for the operator and free of secrets. */
final class SetupException extends Exception {
  private static final long serialVersionUID = 1;

  SetupException(String message) {
    super(message);
  }

  SetupException(String message, Throwable cause) {
    super(message, cause);
  }
}
