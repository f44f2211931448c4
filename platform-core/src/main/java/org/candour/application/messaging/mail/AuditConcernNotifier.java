package org.candour.application.messaging.mail;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.candour.application.common.request.CommandContext;
import org.candour.application.common.request.LoadedCase;
import org.candour.domain.journal.AuditEvent;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.AccessEngine;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.audit.Audit;
import org.candour.engine.validation.Authority;

/** Emails an audit's leads about an urgent concern. It waits for no batch or digest. */
final class AuditConcernNotifier {
  private static final String KEY_PREFIX = "audit-concern#";

  private AuditConcernNotifier() {}

  static void enqueue(
      CommandContext context,
      String caseId,
      CaseFile caseFile,
      Assessment after,
      List<JournalEntry> entries) {
    for (JournalEntry entry : entries) {
      if (entry.event() instanceof AuditEvent.AuditConcernRaised) {
        MailEnqueuer mail = MailEnqueuer.of(context.request());
        ReviewType type = after.matter().orElseThrow().type();
        Authority authority = caseFile.authorityAt(context.now());
        mail.enqueueUrgent(
            mail.reachablePeople().stream()
                .filter(person -> !person.equals(context.person()))
                .filter(
                    person ->
                        mail.isFor(
                            person,
                            lead ->
                                Audit.isLead(lead, type, context.caller().framework(), authority)))
                .filter(person -> AccessEngine.checkAccess(caseFile, after, person).open())
                .sorted(Comparator.comparing(PersonId::value))
                .toList(),
            caseId,
            KEY_PREFIX + entry.sequence());
      }
    }
  }

  static boolean handles(String about) {
    return about.startsWith(KEY_PREFIX);
  }

  /** Returns empty if the recipient has lost access. */
  static Optional<MailItem> render(OutboxRow row, String reference, LoadedCase loaded) {
    return AccessEngine.checkAccess(loaded.caseFile(), loaded.assessment(), row.person()).open()
        ? Optional.of(
            MailItem.of(
                MailKind.YOURS,
                "Urgent: a safeguarding concern has been raised (" + reference + ")",
                "An agency has raised an urgent concern in audit "
                    + reference
                    + ". Please read it now and record what is done about it.",
                MailItem.Link.to("Read the concern", "cases", reference, "audit", "concerns")))
        : Optional.empty();
  }
}
