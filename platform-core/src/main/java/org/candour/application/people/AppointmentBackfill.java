package org.candour.application.people;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.application.common.journal.AppointmentRowMapper;
import org.candour.application.common.journal.JournalWriter;
import org.candour.application.common.request.PartnershipData;
import org.candour.application.common.store.AppointmentRow;
import org.candour.application.common.store.Ids;
import org.candour.application.common.store.PersonRow;
import org.candour.application.common.store.Store;
import org.candour.domain.body.Actor;
import org.candour.domain.criteria.Value;
import org.candour.domain.framework.Framework;
import org.candour.domain.journal.AppointmentEvent.Appointed;
import org.candour.domain.journal.EntryBasis;
import org.candour.domain.journal.EntryFlag;
import org.candour.domain.journal.EntryMetadata;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.JournalSubject;
import org.candour.domain.journal.PersonEvent.PersonNamed;
import org.candour.domain.journal.Verdict;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.time.AtInstant;
import org.candour.domain.time.LondonTime;

/**
 * Backfills the journal from appointment rows that predate it, so that every appointment has an
 * entry. The entries are not validated, because they record existing facts.
 */
record AppointmentBackfill(PartnershipJournal people) {
  private static final Verdict AS_FOUND =
      new Verdict(
          true,
          List.of(
              new EntryFlag(
                  EntryFlag.Kind.NOTE, Optional.empty(), "Imported from earlier records.")),
          Map.of());

  /** Returns whether there are appointments but no journal. It does not need the policy. */
  static boolean isNeeded(PartnershipId partnership, Store.Tx tx) {
    return tx.journals().newest(partnership, Ids.ofPartnership(partnership), 1, 0).isEmpty()
        && !tx.appointments().all(partnership).isEmpty();
  }

  /** Writes the entries. Returns false if a journal already exists or there is nothing to write. */
  boolean run() {
    List<AppointmentRow> rows = people.tx().appointments().all(people.partnership());
    PartnershipData.StoredJournal journal = people.journal();
    Optional<Framework> framework = people.data().history().on(LondonTime.dayOf(people.now()));
    if (!journal.entries().isEmpty() || rows.isEmpty() || framework.isEmpty()) {
      return false;
    }
    List<JournalEntry> entries = new ArrayList<>();
    for (PersonRow person : people.tx().appointments().people(people.partnership())) {
      add(
          entries,
          framework.get(),
          new PersonNamed(
              person.person(), Map.of(PersonNamed.NAME, new Value.Text(person.name()))));
    }
    rows.forEach(row -> add(entries, framework.get(), appointed(row)));
    new JournalWriter(people.partnership(), people.tx(), people.now())
        .append(Ids.ofPartnership(people.partnership()), entries, journal.head(), framework.get());
    return true;
  }

  private static JournalEvent appointed(AppointmentRow row) {
    return new Appointed(
        row.id(),
        row.person(),
        row.agency(),
        AppointmentRowMapper.appointment(row).holding(),
        row.from(),
        row.until(),
        Map.of());
  }

  private void add(List<JournalEntry> entries, Framework framework, JournalEvent event) {
    Instant now = people.now();
    EntryMetadata metadata =
        new EntryMetadata(
            new AtInstant(now),
            now,
            Actor.SERVICE,
            EntryBasis.ACT,
            framework.version(),
            people.data().calendar().version());
    entries.add(
        new JournalEntry(
            JournalSubject.ofPartnership(people.partnership().value()),
            entries.size() + 1L,
            metadata,
            event,
            AS_FOUND));
  }
}
