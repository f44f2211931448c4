package org.candour.application.policy.casemigration;

import java.time.Instant;
import java.util.List;

/**
 * The progress of a case migration.
 *
 * @param waiting the number of cases still pending
 * @param moved the number of cases migrated
 * @param stopped the number of cases that were pending when the migration was stopped
 * @param refused the number of cases that could not be migrated
 * @param staying the refused cases that the viewer can access, with reasons
 */
public record CaseMigrationView(
    int version,
    String by,
    Instant startedAt,
    long waiting,
    long moved,
    long stopped,
    long refused,
    List<Stays> staying) {
  public CaseMigrationView {
    staying = List.copyOf(staying);
  }

  /** A case that could not be migrated. */
  public record Stays(String reference, String why) {}
}
