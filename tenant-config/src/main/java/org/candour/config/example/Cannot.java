package org.candour.config.example;

/** Thrown when an example cannot be run as written. The message is a sentence for its author. */
final class Cannot extends RuntimeException {
  private static final long serialVersionUID = 1L;

  Cannot(String why) {
    super(why);
  }
}
