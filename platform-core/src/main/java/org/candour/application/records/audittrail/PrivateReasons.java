package org.candour.application.records.audittrail;

import java.util.List;
import java.util.Map;
import org.candour.application.common.referral.ReferralAccess;
import org.candour.application.common.request.RequestContext;
import org.candour.application.common.store.referral.PublicReferralRepository;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.PublicReferralEvent.Handling;
import org.candour.domain.journal.PublicReferralEvent.PublicReferralHandled;
import org.candour.domain.journal.RetentionEvent;

/**
 * Applies a case's rules for reasons to the partnership's own journal. The reason for a legal hold
 * is for its author and the business unit, and a referral's reasons are for those who can open it.
 */
record PrivateReasons(RequestContext request, ReferralAccess referrals) {
  PrivateReasons(RequestContext request) {
    this(request, ReferralAccess.of(request));
  }

  List<JournalEntry> redact(List<JournalEntry> journal) {
    return journal.stream()
        .map(
            entry ->
                entry.event().answers().isEmpty() || mayRead(entry)
                    ? entry
                    : entry.withEvent(entry.event().withAnswers(Map.of())))
        .toList();
  }

  private boolean mayRead(JournalEntry entry) {
    JournalEvent event = entry.event();
    if (event instanceof PublicReferralHandled handled && !canOpen(handled.reference())) {
      return false;
    }
    return !isHold(event)
        || request.caller().inBusinessUnit()
        || entry.metadata().by().person().equals(request.person());
  }

  private boolean canOpen(String reference) {
    return request
        .repository(PublicReferralRepository.class)
        .find(request.partnership(), reference)
        .filter(row -> referrals.mayRead(row, request.person()))
        .isPresent();
  }

  private static boolean isHold(JournalEvent event) {
    return event instanceof PublicReferralHandled handled
        ? handled.handling() == Handling.HOLD_PLACED || handled.handling() == Handling.HOLD_LIFTED
        : event instanceof RetentionEvent.HoldPlaced || event instanceof RetentionEvent.HoldLifted;
  }
}
