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
   */
  @Stored("goes-by-version")
  record CaseMigrated(int version, Set<String> reviews) implements CaseMigrationEvent {
    public CaseMigrated {
      reviews = Set.copyOf(reviews);
    }
  }
}
