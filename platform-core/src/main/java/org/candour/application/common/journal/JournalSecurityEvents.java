package org.candour.application.common.journal;

import java.util.Optional;
import org.candour.application.common.command.StoredNames;
import org.candour.application.common.security.SecurityEvent;
import org.candour.application.common.security.SecurityLogEntry;
import org.candour.application.common.store.Store;
import org.candour.application.common.store.admin.SandboxId;
import org.candour.domain.journal.AppointmentEvent;
import org.candour.domain.journal.CorrectionEvent;
import org.candour.domain.journal.ErasureEvent;
import org.candour.domain.journal.HistoryEvent;
import org.candour.domain.journal.InvitationEvent;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.JournalSubject;
import org.candour.domain.journal.PersonEvent;
import org.candour.domain.journal.PublicReferralEvent;
import org.candour.domain.tenancy.PartnershipId;

/** Copies changes of role, erasures and ended sessions from the journal to the security log. */
final class JournalSecurityEvents {
  private JournalSecurityEvents() {}

  /** Logs the entry once its transaction has committed. A sandbox's people are fictional. */
  static void log(PartnershipId partnership, String journal, JournalEntry entry, Store.Tx tx) {
    describe(entry)
        .filter(line -> !SandboxId.isSandbox(partnership))
        .map(
            line ->
                line.in(partnership)
                    .by(entry.metadata().by().person())
                    .with("reason", StoredNames.of(entry.event().getClass()))
                    .with("entry", journal + "/" + entry.sequence()))
        .ifPresent(line -> tx.afterCommit(line::log));
  }

  private static Optional<SecurityLogEntry> describe(JournalEntry entry) {
    JournalEvent event = entry.event();
    if (event instanceof PersonEvent.SessionsEnded ended) {
      return Optional.of(SecurityLogEntry.of(SecurityEvent.SESSIONS_ENDED).about(ended.person()));
    }
    if (event instanceof AppointmentEvent.Appointed appointed) {
      return Optional.of(roleChanged().about(appointed.person()));
    }
    if (event instanceof InvitationEvent.InvitationAccepted accepted) {
      return Optional.of(roleChanged().about(accepted.person()));
    }
    if (event instanceof InvitationEvent.AccountChanged changed) {
      return Optional.of(roleChanged().about(changed.person()));
    }
    if (event instanceof AppointmentEvent.AppointmentEnded || withdrawsAppointment(entry)) {
      return Optional.of(roleChanged());
    }
    return erases(event)
        ? Optional.of(SecurityLogEntry.of(SecurityEvent.DATA_ERASED))
        : Optional.empty();
  }

  private static SecurityLogEntry roleChanged() {
    return SecurityLogEntry.of(SecurityEvent.ROLE_CHANGED);
  }

  /** In a partnership's own journal, only the start or end of an appointment can be corrected. */
  private static boolean withdrawsAppointment(JournalEntry entry) {
    return entry.event() instanceof CorrectionEvent.Corrected
        && entry.subject().kind() == JournalSubject.Kind.PARTNERSHIP;
  }

  private static boolean erases(JournalEvent event) {
    return event instanceof ErasureEvent
        || event instanceof HistoryEvent.HistoryRemoved
        || (event instanceof PublicReferralEvent.PublicReferralHandled handled
            && handled.handling() == PublicReferralEvent.Handling.ERASED);
  }
}
