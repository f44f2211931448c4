package org.candour.engine.text;

import org.candour.domain.journal.CaseMigrationEvent;
import org.candour.domain.journal.CaseMigrationEvent.GoesByVersion;

/** Describes a case's move to another framework version. */
final class CaseMigrationEntryFormatter {
  private CaseMigrationEntryFormatter() {}

  static EntryText text(CaseMigrationEvent event) {
    if (event instanceof GoesByVersion version) {
      return EntryText.of(
          "Moved to version " + version.version() + " of the policy",
          "Earlier entries still follow the previous version.");
    }
    return EntryText.GENERIC;
  }
}
