package org.candour.document.read.table;

/**
 * Thrown when a file's tables cannot be read. The message and remedy are sentences for the user.
 */
public final class UnreadableTableException extends Exception {
  private static final long serialVersionUID = 1;

  static final String TOO_LARGE = "This file holds too much to read.";

  private final String remedy;

  public UnreadableTableException(String problem, String remedy) {
    super(problem, null, false, false);
    this.remedy = remedy;
  }

  public String problem() {
    return String.valueOf(getMessage());
  }

  public boolean isTooLarge() {
    return problem().equals(TOO_LARGE);
  }

  public String remedy() {
    return remedy;
  }
}
