package org.candour.persistence;

import java.time.Duration;

/**
 * Database timeouts.
 *
 * @param free the wait for a pooled connection or a new login
 * @param answer the wait for a statement's result
 * @param row the wait for a row lock
 */
record Waits(Duration free, Duration answer, Duration row) {
  /** For interactive requests: a page waits at most 15 seconds, including retries. */
  static final Waits OF_PEOPLE =
      new Waits(Duration.ofSeconds(3), Duration.ofSeconds(8), Duration.ofSeconds(4));

  /** For commands, which read the whole audit trail. */
  static final Waits OF_COMMANDS =
      new Waits(Duration.ofSeconds(10), Duration.ofMinutes(5), Duration.ofSeconds(50));
}
