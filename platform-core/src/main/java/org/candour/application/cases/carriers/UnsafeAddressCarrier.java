package org.candour.application.cases.carriers;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.candour.application.common.referral.ReferralSource;
import org.candour.application.common.store.CaseRow;
import org.candour.application.common.store.disclosure.DisclosureRepository;
import org.candour.application.common.words.Clues;
import org.candour.domain.body.Actor;
import org.candour.domain.journal.CorrectionEvent.Corrected;
import org.candour.domain.journal.FurtherReferralEvent;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.ProtectionEvent.AnswerKey;
import org.candour.domain.journal.ProtectionEvent.Ground;
import org.candour.domain.journal.ProtectionEvent.ProtectionCarried;
import org.candour.domain.journal.ProtectionEvent.ProtectionsRecorded;
import org.candour.domain.journal.ProtectionEvent.Source;
import org.candour.domain.journal.ProtectionEvent.Whereabouts;
import org.candour.domain.journal.ProtectionKey;
import org.candour.engine.family.FamilyFields;
import org.candour.engine.matching.AddressMatcher;
import org.candour.engine.protections.PersonMarks;
import org.candour.engine.protections.ProtectionHistory;
import org.candour.engine.protections.WarnedAddresses;
import org.candour.engine.validation.Journal;

/**
 * Hides a house in every case that gives it as someone's address, once a person has hidden it in
 * one. A copy stays until a person lifts it, and does not spread.
 */
record UnsafeAddressCarrier(ReferralSource in) {
  private static final String HIDE = FamilyFields.HIDE_ADDRESS;

  /**
   * An address that an original hides.
   *
   * @param own whether its person may live there, and not only their household
   */
  private record House(String address, Source source, boolean own) {}

  /** Follows a change to a case, and returns whether that added entries to it. */
  boolean follow(String caseId, Journal before, Journal after) {
    WarnedAddresses was = addressesIn(before);
    WarnedAddresses now = addressesIn(after);
    List<House> earlier = originals(caseId, before);
    if (was.typed().equals(now.typed())
        && was.unsafe().equals(now.unsafe())
        && earlier.equals(originals(caseId, after))) {
      return false;
    }
    // Typing a hidden house again is no new decision about it.
    return exchange(
        caseId,
        after,
        house -> earlier.stream().noneMatch(known -> known.source().equals(house.source())));
  }

  /** Catches up with a case, in which nothing counts as newly hidden. */
  void backfill(String caseId, Journal journal) {
    exchange(caseId, journal, house -> false);
  }

  private boolean exchange(String caseId, Journal journal, Predicate<House> isNew) {
    List<House> own = originals(caseId, journal);
    List<House> incoming = new ArrayList<>();
    for (CaseRow row : mentioning(addressesIn(journal).typed().values())) {
      if (!row.id().equals(caseId)) {
        incoming.addAll(originals(row.id(), in.data().cases().peek(row).journal()));
        carry(own, isNew, row.id());
      }
    }
    return carry(incoming, house -> false, caseId);
  }

  private List<House> originals(String caseId, Journal journal) {
    if (!WarnedAddresses.everWarned(journal)) {
      return List.of();
    }
    Map<String, String> mentioned = new HashMap<>();
    journal
        .active(FurtherReferralEvent.AboutPerson.class)
        .forEach(person -> mentioned.put(person.mention(), person.personId()));
    WarnedAddresses addresses = addressesIn(journal);
    Map<AnswerKey, String> typed = addresses.typed();
    List<House> houses = new ArrayList<>();
    for (Whereabouts hidden : addresses.all()) {
      String member = mentioned.getOrDefault(hidden.member(), hidden.member());
      String address = typed.get(hidden.answer());
      if (address != null && new PersonMarks(journal, member).isOriginal(HIDE)) {
        houses.add(
            new House(
                address,
                Source.inCase(caseId, ProtectionKey.address(member)),
                addresses.mayLiveAt(member, address)));
      }
    }
    return houses;
  }

  private boolean carry(List<House> houses, Predicate<House> isNew, String caseId) {
    if (houses.isEmpty()) {
      return false;
    }
    CopyRecorder copies = new CopyRecorder(in);
    Journal journal = copies.journalOf(caseId);
    WarnedAddresses addresses = addressesIn(journal);
    Set<AnswerKey> carried = carriedIn(journal);
    List<String> lifted = liftedHouses(journal);
    AddressMatcher matcher = new AddressMatcher();
    List<JournalEvent> events = new ArrayList<>();
    for (Map.Entry<AnswerKey, String> typed : addresses.typed().entrySet()) {
      String address = typed.getValue();
      boolean wasLifted = lifted.stream().anyMatch(house -> matcher.isSameHouse(house, address));
      boolean released = addresses.isReleased(address);
      List<ProtectionCarried> sources =
          houses.stream()
              .filter(house -> matcher.isSameHouse(house.address(), address))
              .filter(house -> !released || house.own() || isNew.test(house))
              .filter(
                  house ->
                      isNew.test(house)
                          || !(wasLifted || wasLiftedForPerson(house.source(), journal)))
              .map(
                  house ->
                      new ProtectionCarried(
                          ProtectionKey.house(typed.getKey()), house.source(), Ground.SAME_HOUSE))
              .distinct()
              .toList();
      if (carried.contains(typed.getKey())) {
        sources.forEach(copy -> CopyRecorder.furtherSource(journal, copy).ifPresent(events::add));
      } else if (!sources.isEmpty() && !addresses.unsafe().contains(address)) {
        events.add(hiding(typed.getKey()));
        events.addAll(sources);
      }
    }
    return copies.append(caseId, events);
  }

  /** Returns the copied houses that a person has lifted, as each was worded at the time. */
  private List<String> liftedHouses(Journal journal) {
    List<String> lifted = new ArrayList<>();
    for (JournalEntry entry : journal) {
      List<ProtectionKey> keys = housesLiftedBy(entry, journal);
      if (!keys.isEmpty()) {
        addressesIn(Journal.of(journal.subList(0, (int) entry.sequence())))
            .typed()
            .forEach(
                (answer, address) -> {
                  if (keys.contains(ProtectionKey.house(answer))) {
                    lifted.add(address);
                  }
                });
      }
    }
    return lifted;
  }

  private static List<ProtectionKey> housesLiftedBy(JournalEntry entry, Journal journal) {
    // An earlier release withdrew copies itself, which was no one's decision.
    if (entry.event() instanceof Corrected withdrawal
        && !entry.metadata().by().equals(Actor.SERVICE)
        && journal.find(withdrawal.sequence()).map(known -> known.entry().event()).orElse(null)
            instanceof ProtectionsRecorded recorded) {
      return recorded.addresses().stream().map(each -> ProtectionKey.house(each.answer())).toList();
    }
    return List.of();
  }

  /** A source whose copy was lifted from a person must not come back as a copy of their house. */
  static boolean wasLiftedForPerson(Source source, Journal journal) {
    return ProtectionHistory.of(journal).copies().stream()
        .filter(copy -> copy.source().equals(source))
        .map(ProtectionCarried::protection)
        .filter(key -> key.type() == ProtectionKey.Type.ADDRESS)
        .anyMatch(key -> new PersonMarks(journal, key.id()).wasLifted(HIDE));
  }

  private static JournalEvent hiding(AnswerKey address) {
    return new ProtectionsRecorded(
        List.of(), List.of(), List.of(new Whereabouts(address, WarnedAddresses.IN_ANOTHER_CASE)));
  }

  private static Set<AnswerKey> carriedIn(Journal journal) {
    return WarnedAddresses.carriedIn(journal)
        .flatMap(known -> ((ProtectionsRecorded) known.event()).addresses().stream())
        .map(Whereabouts::answer)
        .collect(Collectors.toSet());
  }

  /** Narrows the search to the cases that may give one of these houses, so that few are loaded. */
  private List<CaseRow> mentioning(Collection<String> addresses) {
    Clues houses = Clues.toHouses(addresses);
    if (houses.isEmpty()) {
      return List.of();
    }
    List<CaseRow> cases =
        in.tx().repository(DisclosureRepository.class).everyRecord(in.partnership());
    return in.data().cases().words().mayHave(houses, cases);
  }

  private WarnedAddresses addressesIn(Journal journal) {
    return WarnedAddresses.in(journal, in.data().history().meanings());
  }
}
