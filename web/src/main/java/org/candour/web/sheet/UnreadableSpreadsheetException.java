package org.candour.web.sheet;

/** Thrown when a file cannot be read as a spreadsheet. The message tells the user what to do. */
public final class UnreadableSpreadsheetException extends Exception {
  private static final long serialVersionUID = 1;

  UnreadableSpreadsheetException(String says) {
    super(says);
  }

  /** Returns the message for the user. */
  public String says() {
    return String.valueOf(getMessage());
  }
}
