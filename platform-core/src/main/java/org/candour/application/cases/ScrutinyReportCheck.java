package org.candour.application.cases;

import java.util.List;
import java.util.Optional;
import org.candour.application.common.command.RollbackException;
import org.candour.application.common.request.CommandContext;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.ProgressEvent;
import org.candour.domain.journal.ScrutinyAuditEvent;
import org.candour.domain.pathway.ScrutinyRules;
import org.candour.domain.rule.Reason;

/** Refuses to complete an audit's report task by any means other than submitting the report. */
final class ScrutinyReportCheck implements CaseListener {

  @Override
  public void onAppend(CommandContext context, CaseUpdate update) {
    Optional<String> step =
        update.after().matter().flatMap(matter -> ScrutinyRules.of(matter.type()).report());
    List<JournalEvent> events = update.appended().stream().map(JournalEntry::event).toList();
    if (events.stream()
            .anyMatch(
                event ->
                    event instanceof ProgressEvent.StepDone done
                        && step.equals(Optional.of(done.step())))
        && events.stream()
            .noneMatch(ScrutinyAuditEvent.ScrutinyReportSubmitted.class::isInstance)) {
      throw RollbackException.refused(
          Reason.integrity(
                  "step", "This task is completed when the scrutineer submits their report.")
              .withRemedy("Open the audit under Scrutiny."));
    }
  }
}
