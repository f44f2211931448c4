package org.candour.application.cases;

import org.candour.application.common.request.CommandContext;
import org.candour.application.common.store.CaseRow;
import org.candour.engine.assessment.Assessment;

/** Work outside a case's own journal that follows a command on it, in the same transaction. */
@FunctionalInterface
public interface CaseFollowUp {
  /** Does the work, and returns whether it added entries to the case. */
  boolean after(CommandContext context, CaseRow row, Assessment assessment);
}
