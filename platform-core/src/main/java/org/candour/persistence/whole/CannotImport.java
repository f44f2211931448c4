package org.candour.persistence.whole;

/**
 * Thrown when an import, backup or restore cannot proceed. The message is written for the operator.
 */
final class CannotImport extends Exception {
  private static final long serialVersionUID = 1L;

  CannotImport(String says) {
    super(says);
  }

  CannotImport(String says, Throwable cause) {
    super(says, cause);
  }
}
