package org.candour.application.meetings.packs;

/** Why the PDF of a pack could not be created. The names are stored. */
public enum PackFailure {
  TOO_LARGE("It has more text or more papers than a pack can hold."),
  NO_ROOM("A paper no longer fits on the pages that it had when the pack was created."),
  NO_ACCESS("The person who asked for it can no longer open it."),
  STORAGE("A file could not be read or saved. Try again in a few minutes."),
  INTERNAL("There was a problem with the service. If it happens again, contact support.");

  private final String message;

  PackFailure(String message) {
    this.message = message;
  }

  /** The explanation for the user. */
  public String message() {
    return message;
  }
}
