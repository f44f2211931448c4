package org.candour.application.cases;

import org.candour.application.common.command.RollbackException;
import org.candour.application.common.request.CommandContext;
import org.candour.application.common.request.LoadedCase;
import org.candour.application.common.store.CaseRow;
import org.candour.application.common.store.matters.MatterRepository;
import org.candour.domain.journal.CorrectionEvent;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.ReviewEvent;
import org.candour.domain.pathway.PeriodReportTemplate;
import org.candour.domain.rule.Reason;
import org.candour.engine.reports.PeriodReportStatus;

/** Refuses a second report of one type for the same period, which the engine cannot see. */
final class DuplicateReportCheck implements CaseListener {

  @Override
  public void onAppend(CommandContext context, CaseUpdate update) {
    if (update.appended().stream()
        .map(JournalEntry::event)
        .anyMatch(event -> event instanceof ReviewEvent || event instanceof CorrectionEvent)) {
      PeriodReportStatus.of(update.after(), update.journal())
          .ifPresent(report -> check(context, update.caseId(), report));
    }
  }

  private static void check(CommandContext context, String caseId, PeriodReportStatus report) {
    MatterRepository matters = context.repository(MatterRepository.class);
    for (CaseRow row : matters.ofType(context.partnership(), report.matter().type().id())) {
      if (row.id().equals(caseId)) {
        continue;
      }
      LoadedCase other = context.load(row);
      if (PeriodReportStatus.of(other.assessment(), other.journal().entries())
          .filter(existing -> existing.period().equals(report.period()))
          .isPresent()) {
        Reason reason =
            Reason.input(
                    PeriodReportTemplate.PERIOD_DATE,
                    "There is already a report for "
                        + report.period().label()
                        + ": "
                        + row.reference()
                        + ".")
                .withRemedy("Continue that report, or enter a date in another period.");
        throw RollbackException.refused(reason);
      }
    }
  }
}
