package org.candour.application.cases;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.candour.application.common.request.PartnershipData;
import org.candour.application.common.request.ServiceEntries;
import org.candour.application.common.store.CaseRow;
import org.candour.application.common.store.Store;
import org.candour.application.common.store.disclosure.DisclosureRepository;
import org.candour.application.records.copies.SentReportProtector;
import org.candour.domain.journal.ContactEvent;
import org.candour.domain.journal.CorrectionEvent;
import org.candour.domain.journal.CorrectionEvent.Corrected;
import org.candour.domain.journal.FamilyEvent;
import org.candour.domain.journal.FurtherReferralEvent;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.JournalSubject;
import org.candour.domain.journal.ProtectionEvent.AnswerKey;
import org.candour.domain.journal.ProtectionEvent.ProtectionsRecorded;
import org.candour.domain.journal.ProtectionEvent.Whereabouts;
import org.candour.domain.journal.ReviewEvent;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.engine.assessment.RestrictedContent;
import org.candour.engine.assessment.WarnedAddresses;
import org.candour.engine.matching.PlacePhrases;
import org.candour.engine.validation.Journal;

/**
 * Protects a house in every case that gives it as someone's address, for as long as any of them
 * marks it as unsafe. Erasing that case's address or warning leaves the others protected.
 */
public record UnsafeAddressCarrier(
    PartnershipId partnership, Store.Tx tx, PartnershipData data, Instant now) {
  /** The events that can hold an address or a warning. */
  private static final List<Class<?>> RELEVANT =
      List.of(
          ReviewEvent.FactsRecorded.class,
          FamilyEvent.class,
          ContactEvent.ContactDetailsRecorded.class,
          FurtherReferralEvent.class,
          CorrectionEvent.class);

  /**
   * Follows a change to a case, and returns whether that added entries to it.
   *
   * @param journal the whole journal, which ends with the appended entries
   */
  public boolean follow(String caseId, List<JournalEntry> journal, List<JournalEntry> appended) {
    if (appended.stream()
        .noneMatch(entry -> RELEVANT.stream().anyMatch(kind -> kind.isInstance(entry.event())))) {
      return false;
    }
    WarnedAddresses before = addressesIn(journal.subList(0, journal.size() - appended.size()));
    WarnedAddresses after = addressesIn(journal);
    if (before.typed().equals(after.typed()) && before.unsafe().equals(after.unsafe())) {
      return false;
    }
    Map<CaseRow, Journal> cases = new LinkedHashMap<>();
    mentioning(Stream.concat(after.typed().values().stream(), before.unsafe().stream()))
        .forEach(row -> cases.put(row, data.cases().file(row).journal()));
    List<String> unsafe =
        cases.values().stream().flatMap(other -> addressesIn(other).unsafe().stream()).toList();
    boolean added = false;
    for (Map.Entry<CaseRow, Journal> other : cases.entrySet()) {
      List<JournalEvent> events = changes(other.getValue(), unsafe, before.unsafe());
      if (!events.isEmpty()) {
        append(other.getKey(), events);
        added |= other.getKey().id().equals(caseId);
      }
    }
    return added;
  }

  /**
   * Returns the entries that bring one case up to date.
   *
   * @param wereUnsafe the addresses that the changed case protected, whose warning may have ended
   */
  private List<JournalEvent> changes(Journal journal, List<String> unsafe, Set<String> wereUnsafe) {
    WarnedAddresses addresses = addressesIn(journal);
    Map<AnswerKey, Long> carried = new HashMap<>();
    WarnedAddresses.carriedIn(journal)
        .forEach(
            known ->
                carried.put(
                    ((ProtectionsRecorded) known.event()).addresses().get(0).answer(),
                    known.sequence()));
    List<JournalEvent> events = new ArrayList<>();
    addresses
        .typed()
        .forEach(
            (answer, address) -> {
              Long record = carried.get(answer);
              if (record == null
                  && isAmong(address, unsafe)
                  && !addresses.unsafe().contains(address)) {
                events.add(
                    new ProtectionsRecorded(
                        List.of(),
                        List.of(),
                        List.of(new Whereabouts(answer, WarnedAddresses.IN_ANOTHER_CASE))));
              } else if (record != null
                  && isAmong(address, wereUnsafe)
                  && !isAmong(address, unsafe)) {
                events.add(Corrected.withdrawalOf(record));
              }
            });
    return events;
  }

  private static boolean isAmong(String address, Collection<String> houses) {
    return houses.stream().anyMatch(house -> PlacePhrases.isSameHouse(house, address));
  }

  /** Narrows the search to the cases that name one of these streets, so that few are loaded. */
  private List<CaseRow> mentioning(Stream<String> addresses) {
    List<List<String>> streets =
        addresses
            .flatMap(address -> PlacePhrases.ofAddress(address).stream())
            .map(phrase -> phrase.subList(0, 1))
            .distinct()
            .toList();
    if (streets.isEmpty()) {
      return List.of();
    }
    List<CaseRow> all = tx.repository(DisclosureRepository.class).everyRecord(partnership);
    List<String> ids = all.stream().map(CaseRow::id).toList();
    Set<String> found = new HashSet<>();
    streets.forEach(street -> found.addAll(tx.cases().containingWords(partnership, ids, street)));
    return all.stream().filter(row -> found.contains(row.id())).toList();
  }

  private void append(CaseRow row, List<JournalEvent> events) {
    JournalSubject subject = JournalSubject.ofCase(row.id());
    ServiceEntries entries = new ServiceEntries(partnership, tx, data, now);
    entries.append(subject, row.id(), data.journal(subject, row.id()), events);
    data.cases().markChanged(row.id());
    PartnershipData.StoredJournal journal = data.journal(subject, row.id());
    entries.reproject(row.id(), journal);
    new SentReportProtector(partnership, tx, data, now)
        .follow(row.id(), RestrictedContent.in(journal.entries()));
  }

  private WarnedAddresses addressesIn(List<JournalEntry> journal) {
    return new WarnedAddresses(Journal.of(journal), data.history().meanings());
  }
}
