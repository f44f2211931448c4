package org.candour.deploy.weaknesses;

/** Thrown when the scan cannot run. The message tells the user why and what to do. */
final class CannotAsk extends Exception {
  private static final long serialVersionUID = 1L;

  CannotAsk(String words) {
    super(words);
  }
}
