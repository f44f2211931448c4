package org.candour.persistence;

import java.time.Duration;

/**
 * Database timeouts.
 *
 * @param connectionTimeout the wait for a pooled connection or a new login
 * @param queryTimeout the wait for a statement's result
 * @param rowLockTimeout the wait for a row lock
 */
record DatabaseTimeouts(
    Duration connectionTimeout, Duration queryTimeout, Duration rowLockTimeout) {
  /** For interactive requests, whose {@code DatabaseBudget} also limits the total. */
  static final DatabaseTimeouts INTERACTIVE =
      new DatabaseTimeouts(Duration.ofSeconds(3), Duration.ofSeconds(8), Duration.ofSeconds(4));

  /** For commands, which read the whole audit trail. */
  static final DatabaseTimeouts BATCH =
      new DatabaseTimeouts(Duration.ofSeconds(10), Duration.ofMinutes(5), Duration.ofSeconds(50));
}
