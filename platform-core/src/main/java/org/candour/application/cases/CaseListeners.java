package org.candour.application.cases;

import java.util.List;
import org.candour.application.mail.AssignmentNotifier;
import org.candour.application.mail.ReportNotifier;
import org.candour.application.request.CommandContext;
import org.candour.application.webhooks.WebhookEnqueuer;
import org.candour.engine.assessment.CaseFile;

/** The listeners that run after entries are appended to a case. */
final class CaseListeners {
  /** In calling order: the projections first, then the outboxes. */
  private static final List<CaseListener> LISTENERS =
      List.of(
          new ConfirmationProjector(),
          new ActionProjector(),
          new ReportTaskProjector(),
          CaseListeners::enqueueMail,
          (change, update) ->
              ReportNotifier.enqueue(change, update.caseId(), update.appended(), update.journal()),
          CaseListeners::enqueueWebhooks);

  private CaseListeners() {}

  static void publish(CommandContext change, CaseUpdate update) {
    LISTENERS.forEach(listener -> listener.onAppend(change, update));
  }

  private static void enqueueMail(CommandContext change, CaseUpdate update) {
    new AssignmentNotifier(change, update.caseId(), update.journal(), update.after())
        .enqueue(update.appended(), update.before());
  }

  /** Also called on its own after an erasure, which runs no other listener. */
  static void enqueueWebhooks(CommandContext change, CaseUpdate update) {
    CaseFile caseFile = change.data().asCaseFile(update.caseId(), update.journal());
    new WebhookEnqueuer(change, update.caseId(), caseFile, update.after())
        .enqueue(update.appended());
  }
}
