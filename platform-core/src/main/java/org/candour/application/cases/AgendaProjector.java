package org.candour.application.cases;

import org.candour.application.common.request.CommandContext;
import org.candour.application.common.store.CaseMeetingRow;
import org.candour.domain.journal.CorrectionEvent;
import org.candour.domain.journal.JournalEntry;
import org.candour.engine.assessment.ReviewStatus;

/** Marks the items that have left an agenda, so that lists count what the meeting's page shows. */
final class AgendaProjector implements CaseListener {
  @Override
  public void onAppend(CommandContext context, CaseUpdate update) {
    if (update.after().reviews().stream().noneMatch(ReviewStatus::isSetAside)
        && update.appended().stream()
            .map(JournalEntry::event)
            .noneMatch(
                event -> event.basedOnSitting().isPresent() || event instanceof CorrectionEvent)) {
      return;
    }
    var meetings = context.tx().meetings();
    var journal = update.derived().caseFile().journal();
    for (CaseMeetingRow row : meetings.ofCase(context.partnership(), update.caseId())) {
      var item = row.item();
      boolean left =
          update
              .after()
              .leftAgenda(item.review().orElse(""), item.item(), row.meeting().starts(), journal);
      if (item.isUnheard() && left != item.hasLeft()) {
        meetings.upsertItem(context.partnership(), item.withLeft(left));
      }
    }
  }
}
