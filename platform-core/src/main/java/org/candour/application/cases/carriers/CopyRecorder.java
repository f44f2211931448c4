package org.candour.application.cases.carriers;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.candour.application.cases.copies.SentReportProtector;
import org.candour.application.common.disclosure.EarlierItems;
import org.candour.application.common.referral.ReferralSource;
import org.candour.application.common.request.ServiceEntries;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.JournalSubject;
import org.candour.domain.journal.ProtectionEvent.ProtectionCarried;
import org.candour.engine.protections.ProtectionHistory;
import org.candour.engine.protections.RestrictedContent;
import org.candour.engine.protections.RestrictedWords;
import org.candour.engine.validation.Journal;

/** Writes copied protections and their sources, in the service's name. It never withdraws one. */
record CopyRecorder(ReferralSource in) {
  Journal journalOf(String caseId) {
    return in.data().journal(JournalSubject.ofCase(caseId), caseId).entries();
  }

  /** Appends copies, and returns whether there were any. */
  boolean append(String caseId, List<JournalEvent> events) {
    if (events.isEmpty()) {
      return false;
    }
    Journal before = journalOf(caseId);
    // Another node's clock may be ahead, and the projections must cover the new entries.
    Instant last = before.get(before.size() - 1).metadata().recorded();
    Instant now = last.isAfter(in.now()) ? last : in.now();
    JournalSubject subject = JournalSubject.ofCase(caseId);
    ServiceEntries entries = new ServiceEntries(in.partnership(), in.tx(), in.data(), now);
    entries.append(subject, caseId, in.data().journal(subject, caseId), events);
    in.data().cases().markChanged(caseId);
    entries.reproject(caseId, in.data().journal(subject, caseId));
    RestrictedContent restricted = RestrictedContent.in(journalOf(caseId));
    RestrictedWords earlier = RestrictedContent.in(before).words();
    if (!restricted.words().equals(earlier)) {
      new EarlierItems(in).follow(caseId, earlier, restricted.words());
      new SentReportProtector(in.partnership(), in.tx(), in.data(), now).follow(caseId, restricted);
    }
    if (events.stream().anyMatch(ProtectionCarried.class::isInstance)) {
      new AllowedPhraseCarrier(in).follow(caseId);
    }
    return true;
  }

  /**
   * Returns a further source for a copy that is already in force. A copy whose first source was not
   * recorded gets none, because that would be a guess.
   */
  static Optional<JournalEvent> furtherSource(Journal journal, ProtectionCarried copy) {
    List<ProtectionCarried> known = ProtectionHistory.of(journal).sourcesOf(copy.protection());
    return known.isEmpty()
            || known.stream().map(ProtectionCarried::source).anyMatch(copy.source()::equals)
        ? Optional.empty()
        : Optional.of(copy);
  }
}
