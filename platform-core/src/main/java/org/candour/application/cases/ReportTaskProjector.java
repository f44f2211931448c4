package org.candour.application.cases;

import java.util.Optional;
import org.candour.application.common.request.CommandContext;
import org.candour.application.common.store.reports.ReportTaskRepository;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.PublicationEvent;
import org.candour.domain.journal.ReportEvent;
import org.candour.engine.publication.ReleaseStatus;
import org.candour.engine.reports.ReportStatus;

/** Keeps the projection of who has to act next on each report up to date. */
final class ReportTaskProjector implements CaseListener {

  @Override
  public void onAppend(CommandContext context, CaseUpdate update) {
    for (JournalEntry entry : update.appended()) {
      if (entry.event() instanceof PublicationEvent event) {
        context
            .tx()
            .repository(ReportTaskRepository.class)
            .assign(
                context.partnership(),
                update.caseId(),
                // A release has a row of its own, beside that of the review’s report.
                event.review() + "/" + Integer.toHexString(event.step().hashCode()),
                ReleaseStatus.of(event.review(), event.step(), update.journal()).assignee());
      }
      if (entry.event() instanceof ReportEvent.ReportSectionRequested request) {
        context
            .tx()
            .repository(ReportTaskRepository.class)
            .assign(
                context.partnership(),
                update.caseId(),
                request.review()
                    + ReportTaskRepository.SECTION
                    + Integer.toHexString(request.section().hashCode()),
                Optional.of(request.author()));
      } else if (entry.event() instanceof ReportEvent event) {
        context
            .tx()
            .repository(ReportTaskRepository.class)
            .assign(
                context.partnership(),
                update.caseId(),
                event.review(),
                ReportStatus.of(event.review(), update.journal()).assignee());
      }
    }
  }
}
