package org.candour.application.common.command;

import java.util.Optional;
import org.candour.domain.storage.Stored;

/** A command on a case's parallel proceedings. */
public sealed interface ProceedingsCommand extends CaseCommand {

  /** Adds a dated entry that says how some proceedings stand. */
  @Stored("UpdateProceedings")
  @CommandLabel("Update parallel proceedings")
  record UpdateProceedings(
      String title, String position, Optional<String> contact, Optional<String> telephone)
      implements ProceedingsCommand {}
}
