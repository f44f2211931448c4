package org.candour.engine.protections;

import java.util.List;
import org.candour.domain.body.Actor;
import org.candour.domain.journal.FurtherReferralEvent;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.ProtectionKey;
import org.candour.domain.journal.ReviewEvent;

/**
 * One protection that is in force in a case.
 *
 * @param setBy the entry that put it in force. If a person has confirmed a copy, it is theirs.
 * @param lifting the events that end it, which are those that any other page would record
 */
public record CaseProtection(ProtectionKey key, JournalEntry setBy, List<JournalEvent> lifting) {
  public CaseProtection {
    lifting = List.copyOf(lifting);
  }

  /**
   * Whether it is a mark that came with a referral and hides the address. The form has one tick for
   * both, so the person may be a victim who should be contacted.
   */
  public boolean isReferrersMark(List<JournalEntry> journal) {
    return key.type() == ProtectionKey.Type.DO_NOT_CONTACT
        && PersonWarnings.NONE.after(setBy.event().answers()).answer().orElse(false)
        && journal.stream()
            .anyMatch(
                entry ->
                    (entry.event() instanceof ReviewEvent.CaseOpened
                            || entry.event() instanceof FurtherReferralEvent.ReferralAdded)
                        && entry.metadata().equals(setBy.metadata()));
  }

  /** Whether the service set it, because another record has it. */
  public boolean isCopy() {
    return setBy.metadata().by().equals(Actor.SERVICE);
  }
}
