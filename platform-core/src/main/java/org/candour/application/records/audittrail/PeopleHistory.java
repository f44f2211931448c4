package org.candour.application.records.audittrail;

import java.util.List;
import org.candour.application.common.store.StoredEntry;
import org.candour.application.people.PeopleView;
import org.candour.domain.journal.JournalEntry;
import org.candour.engine.text.PartnershipEntryFormatter;

/**
 * A partnership's own journal.
 *
 * @param people the people and their current appointments
 * @param entries the entries in order
 * @param stored the entries in stored form, with their hashes
 * @param chainHolds whether every stored hash follows from its entry's bytes and the previous hash
 */
public record PeopleHistory(
    PeopleView people, List<JournalEntry> entries, List<StoredEntry> stored, boolean chainHolds) {
  public PeopleHistory {
    entries = List.copyOf(entries);
    stored = List.copyOf(stored);
  }

  /** Returns a formatter for the entries. */
  public PartnershipEntryFormatter entryFormatter() {
    return new PartnershipEntryFormatter(
        people.framework(), people.roster(), people.names(), entries);
  }
}
