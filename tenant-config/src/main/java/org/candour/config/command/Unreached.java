package org.candour.config.command;

import java.io.IOException;

/**
 * Thrown when the server cannot be reached or gives no usable response. The message gives the cause
 * and the remedy.
 */
final class Unreached extends IOException {
  private static final long serialVersionUID = 1L;

  Unreached(String says) {
    super(says);
  }

  Unreached(String says, Throwable cause) {
    super(says, cause);
  }
}
