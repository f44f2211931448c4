package org.candour.persistence.backup;

/**
 * Thrown when an import, backup or restore cannot proceed. The message is written for the operator.
 */
class ImportException extends Exception {
  private static final long serialVersionUID = 1L;

  ImportException(String message) {
    super(message);
  }

  ImportException(String message, Throwable cause) {
    super(message, cause);
  }
}
