package org.candour.api.common.json;

import com.fasterxml.jackson.core.JsonLocation;

/**
 * Thrown when a request body is not acceptable JSON. The message gives the position and never
 * includes the parser's own wording.
 */
public final class MalformedJsonException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  MalformedJsonException(String message, JsonLocation at) {
    super(message + " Line " + at.getLineNr() + ", column " + at.getColumnNr() + ".");
  }

  MalformedJsonException(String message) {
    super(message);
  }

  /** Returns the error and its position. */
  public String userMessage() {
    return String.valueOf(getMessage());
  }
}
