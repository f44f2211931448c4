package org.candour.application.cases;

import java.util.List;
import org.candour.application.cases.agenda.AgendaRaiser;
import org.candour.application.cases.carriers.LiftedSourceListener;
import org.candour.application.cases.copies.SentReportProtector;
import org.candour.application.common.request.CommandContext;
import org.candour.application.messaging.mail.AssignmentNotifier;
import org.candour.application.messaging.mail.LearningNotifier;
import org.candour.application.messaging.mail.MailEnqueuer;
import org.candour.application.messaging.mail.RequestChangeNotifier;
import org.candour.application.messaging.mail.ReturnNotifier;
import org.candour.application.people.webhooks.WebhookEnqueuer;
import org.candour.domain.journal.JournalEntry;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.protections.RestrictedContent;

/** The listeners that run after entries are appended to a case. */
final class CaseListeners {
  /** In calling order: the projections first, then the outboxes. */
  private static final List<CaseListener> LISTENERS =
      List.of(
          new ListedCaseCheck(),
          new DuplicateReportCheck(),
          new ScrutinyReportCheck(),
          new ConfirmationProjector(),
          new LearningProjector(),
          new AgendaProjector(),
          CaseListeners::protectSentReports,
          (context, update) ->
              LiftedSourceListener.follow(
                  context,
                  update.caseId(),
                  update.derived().caseFile().journal(),
                  update.appended()),
          CaseListeners::enqueueMail,
          (context, update) ->
              ReturnNotifier.enqueue(
                  context, update.caseId(), update.appended(), update.journal(), update.after()),
          (context, update) ->
              new RequestChangeNotifier(MailEnqueuer.of(context.request()), update.caseId())
                  .enqueue(update.appended(), update.journal(), update.derived()),
          (context, update) ->
              new LearningNotifier(MailEnqueuer.of(context.request()))
                  .enqueue(update.caseId(), update.appended(), update.journal()),
          (context, update) ->
              new AgendaRaiser(context)
                  .listCompletedSteps(
                      update.caseId(), update.after(), update.journal(), update.appended().size()),
          (context, update) ->
              new AgendaRaiser(context)
                  .listHandovers(
                      update.caseId(), update.after(), update.journal(), update.appended()),
          CaseListeners::enqueueWebhooks);

  private CaseListeners() {}

  static void publish(CommandContext context, CaseUpdate update) {
    LISTENERS.forEach(listener -> listener.onAppend(context, update));
  }

  private static void enqueueMail(CommandContext context, CaseUpdate update) {
    new AssignmentNotifier(context, update.caseId(), update.journal(), update.after())
        .enqueue(update.appended(), update.before(), update.derived());
  }

  /** Also called on its own after an erasure, which runs no other listener. */
  static void enqueueWebhooks(CommandContext context, CaseUpdate update) {
    if (update.after().matter().isPresent()) {
      return;
    }
    CaseFile caseFile = context.data().asCaseFile(update.caseId(), update.journal());
    new WebhookEnqueuer(context, update.caseId(), caseFile, update.after())
        .enqueue(update.appended());
  }

  private static void protectSentReports(CommandContext context, CaseUpdate update) {
    RestrictedContent restricted = RestrictedContent.in(update.derived().caseFile().journal());
    List<JournalEntry> before =
        update
            .before()
            .<List<JournalEntry>>map(was -> was.caseFile().journal())
            .orElseGet(
                () ->
                    update
                        .journal()
                        .subList(0, update.journal().size() - update.appended().size()));
    if (!restricted.words().equals(RestrictedContent.in(before).words())) {
      new SentReportProtector(context.partnership(), context.tx(), context.data(), context.now())
          .follow(update.caseId(), restricted);
    }
  }
}
