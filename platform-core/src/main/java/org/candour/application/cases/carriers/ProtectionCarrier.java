package org.candour.application.cases.carriers;

import java.time.Instant;
import java.util.List;
import org.candour.application.cases.copies.SentReportProtector;
import org.candour.application.common.disclosure.EarlierItems;
import org.candour.application.common.referral.ReferralSource;
import org.candour.application.common.store.CaseRow;
import org.candour.domain.journal.ContactEvent;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.ReviewEvent;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.cases.CaseLinks;
import org.candour.engine.family.Family;
import org.candour.engine.family.FamilyMember;
import org.candour.engine.protections.ProtectionHistory;
import org.candour.engine.protections.RestrictedContent;
import org.candour.engine.protections.RestrictedWords;
import org.candour.engine.protections.WarnedAddresses;
import org.candour.engine.validation.Journal;

/** Copies marks, hidden addresses and restricted sentences and files between related cases. */
public record ProtectionCarrier(ReferralSource in) {

  /** Follows a change to a case, and returns whether that added entries to it. */
  public boolean follow(String caseId, Journal before, Journal after) {
    return follow(caseId, before, after, ProtectedCases.whenNeeded(in, caseId));
  }

  /** The same for a case that has just been opened. */
  public boolean afterOpening(String caseId, Journal journal, ProtectedCases others) {
    return follow(caseId, Journal.of(List.of()), journal, others);
  }

  private boolean follow(String caseId, Journal before, Journal after, ProtectedCases others) {
    boolean added = new RestrictionCarrier(in).follow(caseId, before, after, others);
    added |= new RestrictedFileCarrier(in).follow(caseId, before, after);
    List<JournalEntry> appended = after.subList(before.size(), after.size());
    if (!CaseLinks.in(appended).isEmpty()
        || appended.stream().anyMatch(entry -> isAboutPeople(entry.event(), after))) {
      new EarlierItems(in)
          .follow(
              caseId, RestrictedContent.in(before).words(), RestrictedContent.in(after).words());
      added |= new MarkCarrier(in).follow(caseId, before, after, others);
      added |= new UnsafeAddressCarrier(in).follow(caseId, before, after);
      // It reads the case again, which most cases need not pay for.
      if (!ProtectionHistory.of(after).copies().isEmpty()) {
        added |= new AllowedPhraseCarrier(in).follow(caseId);
      }
    }
    return added;
  }

  /**
   * Whether an event can change a person's identity, address or warning. A yes or no can do so only
   * for an unborn child, whose due date it can replace.
   */
  private static boolean isAboutPeople(JournalEvent event, Journal journal) {
    return RestrictionCarrier.mayChangePeople(event)
        || event instanceof ContactEvent.ContactDetailsRecorded
        || (event instanceof ReviewEvent.FactsRecorded
            && Family.of(journal, Instant.MAX).members().stream().anyMatch(FamilyMember::isUnborn));
  }

  /**
   * Catches up with a case that an earlier release, a restore or a concurrent command changed. It
   * brings back nothing that was lifted.
   */
  public void backfill(CaseRow row, CaseFile caseFile) {
    Journal journal = caseFile.journal();
    RestrictedContent restricted = RestrictedContent.in(journal);
    if (WarnedAddresses.everWarned(journal) || !restricted.words().isEmpty()) {
      new SentReportProtector(in.partnership(), in.tx(), in.data(), in.now())
          .follow(row.id(), restricted);
      new EarlierItems(in).follow(row.id(), RestrictedWords.NONE, restricted.words());
      new MarkCarrier(in).backfill(row.id(), journal);
      new UnsafeAddressCarrier(in).backfill(row.id(), journal);
    }
    new RestrictionCarrier(in).backfill(row.id(), journal);
    new RestrictedFileCarrier(in).backfill(row.id(), journal);
  }
}
