package org.candour.application.cases.carriers;

import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.candour.application.common.referral.ReferralSource;
import org.candour.application.common.request.ServiceEntries;
import org.candour.application.common.store.CaseAccessProjection;
import org.candour.application.common.store.CaseRow;
import org.candour.application.common.store.disclosure.DisclosureRepository;
import org.candour.application.common.words.Clues;
import org.candour.domain.criteria.CaseSubject;
import org.candour.domain.criteria.Facts;
import org.candour.domain.criteria.Value;
import org.candour.domain.framework.Framework;
import org.candour.domain.journal.ContactEvent;
import org.candour.domain.journal.FamilyEvent;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.ProtectionEvent.Ground;
import org.candour.domain.journal.ProtectionEvent.ProtectionCarried;
import org.candour.domain.journal.ProtectionEvent.Source;
import org.candour.domain.time.PartialDate;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.assessment.CaseJournalIndex;
import org.candour.engine.cases.CaseLinks;
import org.candour.engine.contacts.ContactFields;
import org.candour.engine.family.CasePeople;
import org.candour.engine.family.Family;
import org.candour.engine.family.FamilyFields;
import org.candour.engine.family.FamilyMember;
import org.candour.engine.protections.PersonMarks;
import org.candour.engine.protections.WarnedAddresses;
import org.candour.engine.validation.Journal;

/**
 * Copies a person's mark, warning and hidden address to the same person in other cases, where they
 * may have a newer address. Only an original is copied. What was lifted in a case returns to it
 * only when a person sets it anew.
 */
record MarkCarrier(ReferralSource in) {
  private static final String HIDE = FamilyFields.HIDE_ADDRESS;

  /** The words of a safety warning stay in their own case. */
  private static final Value WARNING =
      new Value.Text(
          "Another case has a safety warning for this person. Ask the business unit before you make contact.");

  /** One person in one case. */
  private record Person(String caseId, String member, PersonMarks marks) {
    Source source(String detail) {
      return Source.inCase(caseId, PersonMarks.key(detail, member));
    }
  }

  /** Follows a change to a case, and returns whether that added entries to it. */
  boolean follow(String caseId, Journal before, Journal after, ProtectedCases others) {
    List<CaseSubject> known = people(caseId, before).stream().map(FamilyMember::identity).toList();
    List<CaseSubject> changed = new ArrayList<>();
    Map<String, Predicate<String>> newlySet = new HashMap<>();
    boolean added = false;
    List<FamilyMember> members = people(caseId, after);
    Supplier<List<CaseRow>> warned = warnedCases(caseId, members, after, others);
    for (FamilyMember member : members) {
      PersonMarks was = new PersonMarks(before, member.id());
      Person now = person(caseId, member, after);
      List<String> set =
          PersonMarks.DETAILS.stream()
              .filter(detail -> now.marks().spreads(detail) && !was.isOriginal(detail))
              .toList();
      // A later mark or warning asks again whether the address is hidden.
      Predicate<String> isNew =
          detail -> set.contains(detail) || (detail.equals(HIDE) && !set.isEmpty());
      newlySet.put(member.id(), isNew);
      if (!known.contains(member.identity()) || !set.isEmpty()) {
        changed.add(member.identity());
        added |= exchange(now, member, isNew, warned);
      }
    }
    boolean linked = !CaseLinks.in(after.subList(before.size(), after.size())).isEmpty();
    SoughtPeople people = new SoughtPeople(in, caseId);
    Supplier<CasePeople> sought =
        () -> linked ? people.everyoneIn(after) : people.addedSince(before, after).with(changed);
    // One new person can show that two cases are related, which affects everyone else in them.
    List<CaseRow> related = related(caseId, after, sought, warned);
    return exchangeWithRelated(caseId, after, members, newlySet, related) || added;
  }

  /** Catches up with a case, in which nothing counts as newly set. */
  void backfill(String caseId, Journal journal) {
    List<FamilyMember> members = people(caseId, journal);
    Supplier<List<CaseRow>> warned =
        warnedCases(caseId, members, journal, ProtectedCases.whenNeeded(in, caseId));
    for (FamilyMember member : members) {
      exchange(person(caseId, member, journal), member, detail -> false, warned);
    }
    Supplier<CasePeople> everyone = () -> new SoughtPeople(in, caseId).everyoneIn(journal);
    exchangeWithRelated(
        caseId, journal, members, Map.of(), related(caseId, journal, everyone, warned));
  }

  /** Supplies the other cases with a warning. Only an original can change them between reads. */
  private Supplier<List<CaseRow>> warnedCases(
      String caseId, List<FamilyMember> members, Journal journal, ProtectedCases others) {
    return members.stream().anyMatch(member -> hasOriginal(new PersonMarks(journal, member.id())))
        ? () -> ProtectedCases.marked(in, caseId, CaseAccessProjection.WARNED)
        : others::warned;
  }

  private static boolean hasOriginal(PersonMarks marks) {
    return PersonMarks.DETAILS.stream().anyMatch(marks::spreads);
  }

  /** In cases that are known to be related, a name is enough unless the dates of birth differ. */
  private boolean exchangeWithRelated(
      String caseId,
      Journal journal,
      List<FamilyMember> members,
      Map<String, Predicate<String>> newlySet,
      List<CaseRow> related) {
    boolean added = false;
    for (CaseRow row : related) {
      Journal theirs = in.data().cases().peek(row).journal();
      for (FamilyMember same : people(row.id(), theirs)) {
        for (FamilyMember member : members) {
          CaseSubject identity = member.identity();
          if (!identity.wasBornOnSameDay(same.identity())
              && identity.isSamePerson(same.identity())) {
            Predicate<String> isNew = newlySet.getOrDefault(member.id(), detail -> false);
            carry(person(caseId, member, journal), isNew, row.id(), same);
            added |= carry(person(row.id(), same, theirs), detail -> false, caseId, member);
          }
        }
      }
    }
    return added;
  }

  /** Returns the related cases that share a name with these people, if either has had a warning. */
  private List<CaseRow> related(
      String caseId,
      Journal journal,
      Supplier<CasePeople> sought,
      Supplier<List<CaseRow>> warnedCases) {
    boolean warns = WarnedAddresses.everWarned(journal);
    List<CaseRow> warned = warns ? List.of() : warnedCases.get();
    if (!warns && warned.isEmpty()) {
      return List.of();
    }
    NameSearch cases = new NameSearch(in);
    CasePeople people = sought.get();
    List<CaseRow> candidates =
        warns ? cases.sharingPartOfName(people) : cases.sharingPartOfName(people, warned);
    if (candidates.isEmpty()) {
      return List.of();
    }
    CaseRow here = cases.row(caseId);
    return candidates.stream()
        .filter(row -> new RestrictionCarrier(in).relation(row, here).isPresent())
        .toList();
  }

  private boolean exchange(
      Person here,
      FamilyMember member,
      Predicate<String> isNew,
      Supplier<List<CaseRow>> warnedCases) {
    Optional<PartialDate> born = member.born().flatMap(Value::knownDay).filter(PartialDate::whole);
    if (born.isEmpty()) {
      return false;
    }
    // Someone without an original can only gain a copy, and few cases have any to give.
    List<CaseRow> cases =
        hasOriginal(here.marks())
            ? in.tx().repository(DisclosureRepository.class).everyRecord(in.partnership())
            : warnedCases.get();
    List<CaseRow> others = cases.stream().filter(row -> !row.id().equals(here.caseId())).toList();
    CaseSubject identity = member.identity();
    boolean added = false;
    for (CaseRow row : sharingBirthday(identity, born.get().first(), others)) {
      Journal theirs = in.data().cases().peek(row).journal();
      for (FamilyMember same : people(row.id(), theirs)) {
        if (identity.wasBornOnSameDay(same.identity()) && identity.isSamePerson(same.identity())) {
          carry(here, isNew, row.id(), same);
          added |= carry(person(row.id(), same, theirs), detail -> false, here.caseId(), member);
        }
      }
    }
    return added;
  }

  private boolean carry(Person from, Predicate<String> isNew, String caseId, FamilyMember to) {
    if (!hasOriginal(from.marks())) {
      return false;
    }
    Journal journal = copies().journalOf(caseId);
    PersonMarks marks = new PersonMarks(journal, to.id());
    List<String> missing = new ArrayList<>();
    List<JournalEvent> sources = new ArrayList<>();
    for (String original : PersonMarks.DETAILS.stream().filter(from.marks()::spreads).toList()) {
      // Someone who has died may have no contact details in which to lift a safety warning.
      String detail =
          to.hasDied() && original.equals(ContactFields.SAFETY_WARNING)
              ? FamilyFields.DO_NOT_CONTACT
              : original;
      var copy =
          new ProtectionCarried(
              PersonMarks.key(detail, to.id()), from.source(original), Ground.SAME_PERSON);
      if (marks.has(detail) && !marks.isOriginal(detail)) {
        CopyRecorder.furtherSource(journal, copy).ifPresent(sources::add);
      } else if (!marks.has(detail) && (!marks.wasLifted(detail) || isNew.test(original))) {
        missing.add(detail);
        sources.add(copy);
      }
    }
    List<JournalEvent> events =
        details(to.id(), missing, answerToCopy(from.marks(), marks, missing));
    events.addAll(sources);
    return copies().append(caseId, events);
  }

  /**
   * A mark would hide an address that is not hidden, so it goes with a "no" unless the hiding is
   * copied too. An address that is already hidden is given no answer at all.
   */
  private static Optional<Boolean> answerToCopy(
      PersonMarks from, PersonMarks to, List<String> missing) {
    if (missing.isEmpty() || to.has(HIDE)) {
      return Optional.empty();
    }
    if (!missing.contains(HIDE)) {
      // The source may hide the address through a copy, which must not become a "no" here.
      return from.has(HIDE) && !to.wasLifted(HIDE) ? Optional.empty() : Optional.of(false);
    }
    return missing.size() == 1 ? Optional.of(true) : from.warnings().answer();
  }

  /** The answer goes in each entry, because a mark without it would clear a "no". */
  private static List<JournalEvent> details(
      String member, List<String> missing, Optional<Boolean> answer) {
    Map<String, Value> hiding = new HashMap<>();
    answer.ifPresent(yes -> hiding.put(HIDE, new Value.YesNo(yes)));
    List<JournalEvent> events = new ArrayList<>();
    if (missing.contains(FamilyFields.DO_NOT_CONTACT)) {
      Map<String, Value> mark = new HashMap<>(hiding);
      mark.put(FamilyFields.DO_NOT_CONTACT, new Value.YesNo(true));
      events.add(new FamilyEvent.FamilyMemberChanged(member, mark));
    }
    if (missing.contains(ContactFields.SAFETY_WARNING)) {
      Map<String, Value> warning = new HashMap<>(hiding);
      warning.put(ContactFields.SAFETY_WARNING, WARNING);
      events.add(new ContactEvent.ContactDetailsRecorded(member, warning));
    }
    if (events.isEmpty() && answer.isPresent()) {
      events.add(new FamilyEvent.FamilyMemberChanged(member, hiding));
    }
    return events;
  }

  private static Person person(String caseId, FamilyMember member, Journal journal) {
    return new Person(caseId, member.id(), new PersonMarks(journal, member.id()));
  }

  private List<FamilyMember> people(String caseId, Journal journal) {
    Facts facts = facts(in.data().asCaseFile(caseId, journal));
    Framework framework =
        new ServiceEntries(in.partnership(), in.tx(), in.data(), in.now()).framework();
    return Family.of(journal, Instant.MAX).withFacts(facts, framework).members();
  }

  private static Facts facts(CaseFile caseFile) {
    return new CaseJournalIndex(Instant.MAX, caseFile).facts();
  }

  /** Searching by date is far quicker than by name, and the two must have the same date anyway. */
  private List<CaseRow> sharingBirthday(CaseSubject person, LocalDate born, List<CaseRow> cases) {
    Set<String> found =
        in.data().cases().words().mayHave(Clues.toDay(born), cases).stream()
            .map(CaseRow::id)
            .collect(Collectors.toSet());
    return cases.stream()
        .filter(
            row ->
                found.contains(row.id())
                    || row.about().everyone().stream().anyMatch(person::wasBornOnSameDay))
        .toList();
  }

  private CopyRecorder copies() {
    return new CopyRecorder(in);
  }
}
