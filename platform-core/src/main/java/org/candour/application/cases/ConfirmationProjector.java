package org.candour.application.cases;

import java.util.List;
import org.candour.application.common.request.CommandContext;
import org.candour.application.common.store.UnconfirmedAttendanceRow;
import org.candour.domain.journal.CorrectionEvent;
import org.candour.domain.journal.CorrectionEvent.MeetingRecordAnswered;
import org.candour.domain.journal.JournalEntry;
import org.candour.engine.PeopleEngine;

/** Keeps the projection of who has yet to confirm a meeting's record up to date. */
final class ConfirmationProjector implements CaseListener {
  @Override
  public void onAppend(CommandContext context, CaseUpdate update) {
    if (update.appended().stream().anyMatch(ConfirmationProjector::affectsConfirmations)) {
      context.tx().confirmations().replace(context.partnership(), update.caseId(), rows(update));
    }
  }

  /** Returns whether the entry may change who has to confirm a meeting's record. */
  private static boolean affectsConfirmations(JournalEntry entry) {
    return entry.event().basedOnSitting().isPresent()
        || entry.event() instanceof MeetingRecordAnswered
        || entry.event() instanceof CorrectionEvent.Corrected;
  }

  private static List<UnconfirmedAttendanceRow> rows(CaseUpdate update) {
    return PeopleEngine.unconfirmedAttendances(update.journal()).stream()
        .map(
            attendance ->
                new UnconfirmedAttendanceRow(
                    update.caseId(),
                    attendance.person(),
                    attendance.sequence(),
                    attendance.at(),
                    attendance.waits()))
        .toList();
  }
}
