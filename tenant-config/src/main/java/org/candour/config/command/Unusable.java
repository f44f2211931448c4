package org.candour.config.command;

/** Thrown on invalid command-line input. The message is a sentence for the user. */
final class Unusable extends RuntimeException {
  private static final long serialVersionUID = 1L;

  Unusable(String says) {
    super(says, null, false, false);
  }
}
