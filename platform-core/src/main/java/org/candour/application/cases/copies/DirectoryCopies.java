package org.candour.application.cases.copies;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.candour.application.common.request.PartnershipData;
import org.candour.application.common.request.ServiceEntries;
import org.candour.application.common.store.Ids;
import org.candour.application.common.store.Store;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.ErasureEvent.Erasure;
import org.candour.domain.journal.ErasureEvent.ValuesErased;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.JournalSubject;
import org.candour.domain.journal.OrganisationEvent;
import org.candour.domain.journal.RetentionEvent;
import org.candour.domain.pathway.Referrer;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.engine.retention.RetentionStatus;

/**
 * The copies of referrers' details that release 1.1.0 stored in the directory. Nothing reads them,
 * and each referral has the original, so all can be erased without a user's decision.
 */
public record DirectoryCopies(
    PartnershipId partnership, Store.Tx tx, PartnershipData data, Instant now) {
  private static final Map<String, Value> REASON =
      Map.of(
          RetentionEvent.REASON,
          new Value.Text("A referrer’s details are kept only in the referral."));

  /** Describes them for the preview of an erasure in a case. */
  public List<Copy> listed() {
    return in(data.directory().entries()).isEmpty()
        ? List.of()
        : List.of(
            new Copy("Directory of organisations: a copy of referrers’ details", Copy.Fate.ERASED));
  }

  /** Erases them, and returns whether there were any. Without any, it sends no query. */
  public boolean erase() {
    if (in(data.directory().entries()).isEmpty()) {
      return false;
    }
    JournalSubject subject = JournalSubject.ofPartnership(partnership.value());
    String id = Ids.ofPartnership(partnership);
    PartnershipData.StoredJournal journal = data.journal(subject, id);
    List<Erasure> copies = in(journal.entries());
    if (copies.isEmpty()) {
      return false; // this transaction has already erased them
    }
    List<JournalEvent> events = List.of(new ValuesErased(copies, REASON));
    new ServiceEntries(partnership, tx, data, now).append(subject, id, journal, events);
    data.eraseValues(id, journal.entries(), events, now);
    return true;
  }

  private static List<Erasure> in(List<JournalEntry> entries) {
    return entries.stream()
        .filter(entry -> entry.event() instanceof OrganisationEvent)
        .flatMap(entry -> RetentionStatus.personal(entry).stream())
        .filter(value -> Referrer.field(value.field()).isPresent())
        .toList();
  }
}
