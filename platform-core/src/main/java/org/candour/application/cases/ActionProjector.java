package org.candour.application.cases;

import java.util.List;
import org.candour.application.common.request.CommandContext;
import org.candour.application.common.store.actions.ActionRepository;
import org.candour.application.common.store.actions.ActionRow;
import org.candour.domain.journal.ActionEvent;
import org.candour.domain.journal.CorrectionEvent;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.ReviewEvent;
import org.candour.engine.assessment.Assessment;

/** Keeps a case's rows in the action projection up to date. */
final class ActionProjector implements CaseListener {
  @Override
  public void onAppend(CommandContext context, CaseUpdate update) {
    if (update.appended().stream().anyMatch(ActionProjector::affectsActions)) {
      context
          .tx()
          .repository(ActionRepository.class)
          .replace(context.partnership(), update.caseId(), rows(update.caseId(), update.after()));
    }
  }

  /** Returns whether an entry may affect the action projection of its case. */
  private static boolean affectsActions(JournalEntry entry) {
    return entry.event() instanceof ActionEvent
        || entry.event() instanceof CorrectionEvent.Corrected
        || entry.event() instanceof ReviewEvent.CaseSetAside;
  }

  /** Returns the projection rows for all actions of a case. */
  private static List<ActionRow> rows(String caseId, Assessment after) {
    return after.plan().actions().stream()
        .map(
            action ->
                new ActionRow(
                    caseId,
                    action.action(),
                    after.review(action.review()).map(review -> review.type().id()).orElse(""),
                    action.agency(),
                    action.person(),
                    action.by(),
                    action.state()))
        .toList();
  }
}
