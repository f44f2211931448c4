package org.candour.config.cli;

import java.io.IOException;

/**
 * Thrown when the server cannot be reached or gives no usable response. The message gives the cause
 * and the remedy.
 */
final class ServerUnreachableException extends IOException {
  private static final long serialVersionUID = 1L;

  ServerUnreachableException(String message) {
    super(message);
  }

  ServerUnreachableException(String message, Throwable cause) {
    super(message, cause);
  }
}
