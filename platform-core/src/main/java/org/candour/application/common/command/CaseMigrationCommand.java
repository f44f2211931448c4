package org.candour.application.common.command;

import java.util.List;
import org.candour.domain.storage.Stored;

/** A command that moves cases to another policy version. */
public sealed interface CaseMigrationCommand extends Command {
  /**
   * Migrates open cases to a policy version.
   *
   * @param cases the case references; empty means all eligible cases
   */
  @Stored("MoveCases")
  @CommandLabel("Move live cases to a policy version")
  record MigrateCases(int version, List<String> cases) implements CaseMigrationCommand {
    public MigrateCases {
      cases = List.copyOf(cases);
    }
  }
}
