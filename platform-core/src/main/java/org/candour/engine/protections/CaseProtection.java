package org.candour.engine.protections;

import java.util.List;
import org.candour.domain.body.Actor;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.ProtectionKey;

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

  /** Whether the service set it, because another record has it. */
  public boolean isCopy() {
    return setBy.metadata().by().equals(Actor.SERVICE);
  }
}
