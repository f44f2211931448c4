package org.candour.application.common.command;

import java.time.LocalDate;
import org.candour.domain.journal.ActionPlanEvent.ActionReported;
import org.candour.domain.storage.Stored;

/** A command from an action's owner. It is not a {@link CaseCommand}, which needs case access. */
public sealed interface ActionReportCommand extends Command {

  String action();

  /** Reports progress on an action. The owner does not need access to the case. */
  @Stored("ReportAction")
  @CommandLabel("Update progress on an action")
  record ReportAction(String action, ActionReported.Progress progress, String text)
      implements ActionReportCommand {}

  /** Asks the business unit for a later due date. */
  @Stored("RequestActionTime")
  @CommandLabel("Ask for more time for an action")
  record RequestActionTime(String action, LocalDate until, String reason)
      implements ActionReportCommand {}
}
