package org.candour.engine.protections;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.candour.domain.body.Actor;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.AccessEvent;
import org.candour.domain.journal.ContactEvent;
import org.candour.domain.journal.CorrectionEvent.Corrected;
import org.candour.domain.journal.FamilyEvent;
import org.candour.domain.journal.FurtherReferralEvent;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.ProtectionEvent.ProtectionsRecorded;
import org.candour.domain.journal.ProtectionKey;
import org.candour.domain.journal.ReturnEvent.ReturnRestricted;
import org.candour.engine.contacts.ContactFields;
import org.candour.engine.contacts.Contacts;
import org.candour.engine.family.FamilyFields;
import org.candour.engine.validation.Journal;
import org.candour.engine.validation.KnownEntry;

/** Finds the protections that a case's entries have put in force. */
public final class ProtectionFinder {
  private static final Value NO = new Value.YesNo(false);

  private final Journal journal;
  private final Map<ProtectionKey, JournalEntry> setBy = new LinkedHashMap<>();
  private final Map<ProtectionKey, List<JournalEvent>> lifting = new HashMap<>();
  private final Map<String, PersonWarnings> people = new HashMap<>();
  private final Map<List<String>, Set<ProtectionKey>> byReturn = new HashMap<>();

  private ProtectionFinder(Journal journal) {
    this.journal = journal;
  }

  /** Returns them in the order in which they were set. */
  public static List<CaseProtection> in(Journal journal) {
    return new ProtectionFinder(journal.whole()).find();
  }

  /** Whether any of these entries is of a kind that can end a protection. */
  public static boolean mayEnd(List<JournalEntry> entries) {
    return entries.stream()
        .map(JournalEntry::event)
        .anyMatch(
            event ->
                event instanceof AccessEvent.ConflictEnded
                    || event instanceof ReturnRestricted
                    || event instanceof Corrected
                    || (WarnedAddresses.memberOf(event).isPresent()
                        && !WarnedAddresses.holdsFacts(event)));
  }

  private List<CaseProtection> find() {
    for (KnownEntry known : journal.active().toList()) {
      JournalEvent event = known.event();
      if (event instanceof AccessEvent.ConflictDeclared declared) {
        set(
            ProtectionKey.conflict(declared.person()),
            known,
            new AccessEvent.ConflictEnded(declared.person(), Map.of()));
      } else if (event instanceof AccessEvent.ConflictEnded ended) {
        setBy.remove(ProtectionKey.conflict(ended.person()));
      } else if (event instanceof ReturnRestricted restriction) {
        readRestriction(known, restriction);
      } else if (event instanceof ProtectionsRecorded recorded) {
        readCopies(known, recorded);
      } else if (!WarnedAddresses.holdsFacts(event)) {
        WarnedAddresses.memberOf(event).ifPresent(member -> readWarnings(known, member));
      }
    }
    // What a further referral says about a member of the family follows that member.
    journal
        .active(FurtherReferralEvent.AboutPerson.class)
        .filter(person -> person.member().isPresent())
        .forEach(person -> setBy.keySet().removeAll(keysOf(person.mention())));
    return setBy.entrySet().stream()
        .map(
            each ->
                new CaseProtection(
                    each.getKey(), each.getValue(), lifting.getOrDefault(each.getKey(), List.of())))
        .toList();
  }

  private static List<ProtectionKey> keysOf(String member) {
    return List.of(
        ProtectionKey.address(member),
        ProtectionKey.doNotContact(member),
        ProtectionKey.safetyWarning(member));
  }

  private void set(ProtectionKey key, KnownEntry known, JournalEvent end) {
    JournalEntry earlier = setBy.get(key);
    if (earlier == null || (isByService(earlier) && isOwnAct(key, known.entry()))) {
      setBy.put(key, known.entry());
    }
    lifting.put(key, List.of(end));
  }

  private static boolean isByService(JournalEntry entry) {
    return entry.metadata().by().equals(Actor.SERVICE);
  }

  /** Restating a copied mark or hidden address, as a saved form does, leaves it a copy. */
  private boolean isOwnAct(ProtectionKey key, JournalEntry entry) {
    return !isByService(entry)
        && PersonMarks.DETAILS.stream()
            .filter(detail -> PersonMarks.key(detail, key.id()).equals(key))
            .allMatch(detail -> marksAfter(entry, key.id()).isOriginal(detail));
  }

  private PersonMarks marksAfter(JournalEntry entry, String member) {
    return new PersonMarks(Journal.of(journal.subList(0, (int) entry.sequence())), member);
  }

  private void readRestriction(KnownEntry known, ReturnRestricted restriction) {
    Map<ProtectionKey, JournalEvent> ends = new LinkedHashMap<>();
    for (String question : new TreeSet<>(restriction.questions())) {
      ends.put(
          ProtectionKey.restrictedAnswer(restriction, question),
          narrowed(restriction, without(restriction.questions(), question), restriction.files()));
    }
    for (Long file : new TreeSet<>(restriction.files())) {
      ends.put(
          ProtectionKey.restrictedFile(file),
          narrowed(restriction, restriction.questions(), without(restriction.files(), file)));
    }
    List<String> owed = List.of(restriction.review(), restriction.step(), restriction.agency());
    byReturn.getOrDefault(owed, Set.of()).stream()
        .filter(key -> !ends.containsKey(key))
        .forEach(setBy::remove);
    byReturn.put(owed, ends.keySet());
    ends.forEach((key, end) -> set(key, known, end));
  }

  private static JournalEvent narrowed(
      ReturnRestricted of, Set<String> questions, Set<Long> files) {
    return new ReturnRestricted(of.review(), of.step(), of.agency(), questions, files);
  }

  private static <T> Set<T> without(Set<T> all, T one) {
    return all.stream().filter(each -> !each.equals(one)).collect(Collectors.toSet());
  }

  private void readCopies(KnownEntry known, ProtectionsRecorded recorded) {
    Set<ProtectionKey> keys = new LinkedHashSet<>();
    recorded.addresses().stream()
        .filter(address -> address.member().equals(WarnedAddresses.IN_ANOTHER_CASE))
        .forEach(address -> keys.add(ProtectionKey.house(address.answer())));
    if (recorded.quotations().stream()
        .anyMatch(quoted -> quoted.source().equals(RestrictedContent.ELSEWHERE))) {
      keys.add(
          ProtectionHistory.of(journal).sameRow(ProtectionKey.quotation(known.sequence())).get(0));
    }
    RestrictedFile.copiedBy(recorded).map(ProtectionKey::copiedFile).ifPresent(keys::add);
    for (ProtectionKey key : keys) {
      setBy.putIfAbsent(key, known.entry());
      lifting
          .computeIfAbsent(key, any -> new ArrayList<>())
          .add(Corrected.withdrawalOf(known.sequence()));
    }
  }

  private void readWarnings(KnownEntry known, String member) {
    Map<String, Value> details = known.event().answers();
    PersonWarnings given = PersonWarnings.NONE.after(details);
    PersonWarnings now = people.getOrDefault(member, PersonWarnings.NONE).after(details);
    people.put(member, now);
    for (String field : new TreeSet<>(WarnedAddresses.WARNINGS)) {
      ProtectionKey key =
          field.equals(FamilyFields.DO_NOT_CONTACT)
              ? ProtectionKey.doNotContact(member)
              : ProtectionKey.safetyWarning(member);
      JournalEvent end = endOfWarning(member, field, now);
      if (given.inForce().contains(field)) {
        set(key, known, end);
      } else if (now.inForce().contains(field)) {
        lifting.put(key, List.of(end));
      } else {
        setBy.remove(key);
      }
    }
    ProtectionKey address = ProtectionKey.address(member);
    if (!now.hidesAddress()) {
      setBy.remove(address);
    } else if (given.hidesAddress() || !setBy.containsKey(address)) {
      set(address, known, change(member, Map.of(FamilyFields.HIDE_ADDRESS, NO)));
    }
  }

  /** The address has a row of its own, so it stays hidden when a mark or warning is lifted. */
  private static JournalEvent endOfWarning(String member, String field, PersonWarnings now) {
    Map<String, Value> details = new HashMap<>();
    details.put(field, field.equals(FamilyFields.DO_NOT_CONTACT) ? NO : new Value.NotKnown());
    if (now.hidesAddress() && !now.after(details).hidesAddress()) {
      details.put(FamilyFields.HIDE_ADDRESS, new Value.YesNo(true));
    }
    return change(member, details);
  }

  private static JournalEvent change(String member, Map<String, Value> details) {
    return Contacts.isPractitioner(member) || details.containsKey(ContactFields.SAFETY_WARNING)
        ? new ContactEvent.ContactDetailsRecorded(member, details)
        : new FamilyEvent.FamilyMemberChanged(member, details);
  }
}
