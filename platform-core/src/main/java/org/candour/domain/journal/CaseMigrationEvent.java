package org.candour.domain.journal;

import java.util.Set;
import org.candour.domain.storage.Stored;

/** An event that moves a case to another framework version. */
public sealed interface CaseMigrationEvent extends JournalEvent {
  /**
   * The case was migrated to another framework version. Existing entries keep their verdicts; open
   * work is calculated with the new version.
   *
   * @param version the new version
   * @param reviews the reviews that were open; ended reviews keep the version they ended under
   * @param keepsRequests whether the requests that agencies had been sent stay as they were; false
   *     in the entries of earlier releases, whose deadlines must not change
   */
  @Stored("goes-by-version")
  record CaseMigrated(int version, Set<String> reviews, boolean keepsRequests)
      implements CaseMigrationEvent {
    public CaseMigrated {
      reviews = Set.copyOf(reviews);
    }

    /** Creates a move as earlier releases recorded it. */
    public CaseMigrated(int version, Set<String> reviews) {
      this(version, reviews, false);
    }
  }
}
