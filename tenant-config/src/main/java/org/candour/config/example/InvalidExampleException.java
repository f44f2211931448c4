package org.candour.config.example;

/** Thrown when an example cannot be run as written. The message is a sentence for its author. */
final class InvalidExampleException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  InvalidExampleException(String why) {
    super(why);
  }
}
