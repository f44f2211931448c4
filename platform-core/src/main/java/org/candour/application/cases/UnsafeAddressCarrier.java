package org.candour.application.cases;

import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.candour.application.common.request.PartnershipData;
import org.candour.application.common.request.ServiceEntries;
import org.candour.application.common.store.CaseAccessProjection;
import org.candour.application.common.store.CaseRow;
import org.candour.application.common.store.Store;
import org.candour.application.common.store.disclosure.DisclosureRepository;
import org.candour.application.records.copies.SentReportProtector;
import org.candour.domain.criteria.CaseSubject;
import org.candour.domain.criteria.Facts;
import org.candour.domain.criteria.Value;
import org.candour.domain.framework.Framework;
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
import org.candour.domain.time.PartialDate;
import org.candour.engine.assessment.CaseJournalIndex;
import org.candour.engine.family.Family;
import org.candour.engine.family.FamilyFields;
import org.candour.engine.family.FamilyMember;
import org.candour.engine.matching.PlacePhrases;
import org.candour.engine.protections.RestrictedContent;
import org.candour.engine.protections.WarnedAddresses;
import org.candour.engine.validation.Journal;
import org.candour.engine.validation.KnownEntry;

/**
 * Protects a house in every case that gives it as someone's address, for as long as any of them
 * marks it as unsafe. Erasing that case's address or warning leaves the others protected.
 *
 * <p>A person may have moved, so their warnings also follow them to other cases, whether they are a
 * subject or a relative in each.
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
    boolean warned = followPeople(caseId, Journal.of(journal), appended);
    return followHouses(caseId, journal, appended) || warned;
  }

  private boolean followPeople(String caseId, Journal journal, List<JournalEntry> appended) {
    List<CaseSubject> known =
        people(caseId, journal.subList(0, journal.size() - appended.size())).stream()
            .map(FamilyMember::identity)
            .toList();
    boolean added = false;
    for (FamilyMember member : people(caseId, journal)) {
      CaseSubject person = member.identity();
      Optional<PartialDate> born =
          member.born().flatMap(Value::knownDay).filter(PartialDate::whole);
      if (born.isEmpty() || (known.contains(person) && !isWarned(member, appended))) {
        continue;
      }
      // Someone without a warning can only gain one, and few cases have any to give.
      List<CaseRow> cases =
          isWarned(member, journal)
              ? records().everyRecord(partnership)
              : records().marked(partnership, CaseAccessProjection.WARNED);
      List<CaseRow> others = cases.stream().filter(row -> !row.id().equals(caseId)).toList();
      for (CaseRow row : sharingBirthday(person, born.get().first(), others)) {
        Journal theirs = data.cases().file(row).journal();
        for (FamilyMember same : people(row.id(), theirs)) {
          if (person.wasBornOnSameDay(same.identity()) && person.isSamePerson(same.identity())) {
            carryWarnings(journal, member, row.id(), same);
            added |= carryWarnings(theirs, same, caseId, member);
          }
        }
      }
    }
    return added;
  }

  private List<FamilyMember> people(String caseId, List<JournalEntry> journal) {
    Facts facts = new CaseJournalIndex(Instant.MAX, data.asCaseFile(caseId, journal)).facts();
    Framework framework = new ServiceEntries(partnership, tx, data, now).framework();
    return Family.of(journal, Instant.MAX).withFacts(facts, framework).members();
  }

  private static boolean isWarned(FamilyMember member, List<JournalEntry> entries) {
    return answersAbout(member, entries).anyMatch(UnsafeAddressCarrier::isWarning);
  }

  /** A warning that has been lifted in a case does not return to it. */
  private boolean carryWarnings(
      Journal from, FamilyMember warned, String caseId, FamilyMember same) {
    Map<String, Value> missing = new HashMap<>();
    answersAbout(warned, from).forEach(answer -> missing.put(answer.getKey(), answer.getValue()));
    missing.entrySet().removeIf(answer -> !isWarning(answer));
    if (missing.isEmpty()) {
      return false;
    }
    if (same.hasDied()) { // they may have no contact details in which to lift a safety warning
      missing.clear();
      missing.put(FamilyFields.DO_NOT_CONTACT, new Value.YesNo(true));
    }
    JournalSubject subject = JournalSubject.ofCase(caseId);
    Journal before = data.journal(subject, caseId).entries();
    answersAbout(same, before)
        .filter(answer -> isWarning(answer) || answer.getValue().open() instanceof Value.Erased)
        .forEach(answer -> missing.remove(answer.getKey()));
    if (missing.isEmpty()) {
      return false;
    }
    append(
        caseId,
        missing.keySet().stream().sorted().map(field -> warning(same.id(), field)).toList());
    Journal after = data.journal(subject, caseId).entries();
    followHouses(caseId, after, after.subList(before.size(), after.size()));
    return true;
  }

  private static boolean isWarning(Map.Entry<String, Value> answer) {
    Value value = answer.getValue().open();
    return WarnedAddresses.WARNINGS.contains(answer.getKey())
        && WarnedAddresses.warns(value)
        && !(value instanceof Value.Erased);
  }

  /** The words of a safety warning stay in their own case. */
  private static JournalEvent warning(String member, String field) {
    return field.equals(FamilyFields.DO_NOT_CONTACT)
        ? new FamilyEvent.FamilyMemberChanged(member, Map.of(field, new Value.YesNo(true)))
        : new ContactEvent.ContactDetailsRecorded(
            member,
            Map.of(field, new Value.Text("Another case has a safety warning for this person.")));
  }

  private static Stream<Map.Entry<String, Value>> answersAbout(
      FamilyMember member, List<JournalEntry> entries) {
    return Journal.of(entries)
        .active()
        .map(KnownEntry::event)
        .filter(event -> !WarnedAddresses.holdsFacts(event))
        .filter(event -> WarnedAddresses.memberOf(event).equals(Optional.of(member.id())))
        .flatMap(event -> event.answers().entrySet().stream());
  }

  private boolean followHouses(
      String caseId, List<JournalEntry> journal, List<JournalEntry> appended) {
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
        append(other.getKey().id(), events);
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
    List<CaseRow> cases = streets.isEmpty() ? List.of() : records().everyRecord(partnership);
    List<String> ids = cases.stream().map(CaseRow::id).toList();
    Set<String> found = new HashSet<>();
    streets.forEach(words -> found.addAll(tx.cases().containingWords(partnership, ids, words)));
    return cases.stream().filter(row -> found.contains(row.id())).toList();
  }

  /** Searching by date is far quicker than by name, and the two must have the same date anyway. */
  private List<CaseRow> sharingBirthday(CaseSubject person, LocalDate born, List<CaseRow> cases) {
    Set<String> found =
        tx.cases().containingDay(partnership, cases.stream().map(CaseRow::id).toList(), born);
    return cases.stream()
        .filter(
            row ->
                found.contains(row.id())
                    || row.about().everyone().stream().anyMatch(person::wasBornOnSameDay))
        .toList();
  }

  private DisclosureRepository records() {
    return tx.repository(DisclosureRepository.class);
  }

  void append(String caseId, List<JournalEvent> events) {
    JournalSubject subject = JournalSubject.ofCase(caseId);
    ServiceEntries entries = new ServiceEntries(partnership, tx, data, now);
    entries.append(subject, caseId, data.journal(subject, caseId), events);
    data.cases().markChanged(caseId);
    PartnershipData.StoredJournal journal = data.journal(subject, caseId);
    entries.reproject(caseId, journal);
    new SentReportProtector(partnership, tx, data, now)
        .follow(caseId, RestrictedContent.in(journal.entries()));
  }

  private WarnedAddresses addressesIn(List<JournalEntry> journal) {
    return new WarnedAddresses(Journal.of(journal), data.history().meanings());
  }
}
