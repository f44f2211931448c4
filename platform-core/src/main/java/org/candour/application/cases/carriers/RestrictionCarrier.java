package org.candour.application.cases.carriers;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.common.identifiers.CaseIdentifiers;
import org.candour.application.common.referral.ReferralSource;
import org.candour.application.common.request.CaseLoader;
import org.candour.application.common.store.CaseAccessProjection;
import org.candour.application.common.store.CaseRow;
import org.candour.domain.body.Actor;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.CorrectionEvent;
import org.candour.domain.journal.FamilyEvent;
import org.candour.domain.journal.FurtherReferralEvent;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.ProtectionEvent.Decision;
import org.candour.domain.journal.ProtectionEvent.Ground;
import org.candour.domain.journal.ProtectionEvent.ProtectionCarried;
import org.candour.domain.journal.ProtectionEvent.ProtectionsRecorded;
import org.candour.domain.journal.ProtectionEvent.QuotedWords;
import org.candour.domain.journal.ProtectionEvent.Source;
import org.candour.domain.journal.ProtectionKey;
import org.candour.domain.journal.ReviewEvent;
import org.candour.engine.cases.CaseLinks;
import org.candour.engine.family.CasePeople;
import org.candour.engine.protections.ProtectionHistory;
import org.candour.engine.protections.RestrictedContent;
import org.candour.engine.protections.RestrictedWords;
import org.candour.engine.protections.WarnedAddresses;
import org.candour.engine.validation.Journal;
import org.candour.engine.validation.KnownEntry;

/**
 * Records a quotation wherever a case's text repeats a sentence that a related case restricts, or
 * an address that a related case hides. Two cases are related if they are linked, or if a conflict
 * of interest would carry over from one to the other.
 *
 * <p>The entry holds only the positions of the words, so no words pass between the cases. The copy
 * stays until a person lifts it.
 */
record RestrictionCarrier(ReferralSource in) {
  /** The events, besides case details, that can change who is in a case. */
  private static final List<Class<?>> ABOUT_PEOPLE =
      List.of(FamilyEvent.class, FurtherReferralEvent.class, CorrectionEvent.class);

  /** Follows a change to a case, and returns whether that added entries to it. */
  boolean follow(String caseId, Journal before, Journal after, ProtectedCases others) {
    List<JournalEntry> appended = after.subList(before.size(), after.size());
    boolean peopleChanged =
        appended.stream().map(JournalEntry::event).anyMatch(RestrictionCarrier::mayChangePeople);
    Map<Source, RestrictedWords> was = originals(caseId, before);
    Map<Source, RestrictedWords> now = originals(caseId, after);
    if (!now.equals(was)) {
      spread(caseId, now, source -> !was.containsKey(source), row -> candidates(row, after));
    } else if (peopleChanged) {
      spread(caseId, now, source -> false, row -> newCandidates(caseId, before, after));
    }
    // A link is written to both cases in turn, so each looks after itself.
    boolean linked = !CaseLinks.in(appended).isEmpty();
    return takeFromRelated(caseId, after, peopleChanged || linked ? after : appended, others);
  }

  /** Catches up with a case, in which nothing counts as newly restricted. */
  void backfill(String caseId, Journal journal) {
    spread(caseId, originals(caseId, journal), source -> false, row -> candidates(row, journal));
    takeFromRelated(caseId, journal, journal, ProtectedCases.whenNeeded(in, caseId));
  }

  private static Map<Source, RestrictedWords> originals(String caseId, Journal journal) {
    Map<Source, RestrictedWords> originals = new LinkedHashMap<>();
    RestrictedContent content = RestrictedContent.in(journal);
    Stream.of(content.ownSentencesByProtection(), content.ownAddressesByProtection())
        .forEach(
            own -> own.forEach((key, words) -> originals.put(Source.inCase(caseId, key), words)));
    return originals;
  }

  private void spread(
      String caseId,
      Map<Source, RestrictedWords> originals,
      Predicate<Source> isNew,
      Function<CaseRow, List<CaseRow>> candidates) {
    if (originals.values().stream().allMatch(RestrictedWords::isEmpty)) {
      return;
    }
    CaseRow row = new NameSearch(in).row(caseId);
    for (CaseRow other : candidates.apply(row)) {
      relation(other, row).ifPresent(ground -> carry(originals, isNew, ground, other.id()));
    }
  }

  /** Returns the cases that may be related to one. */
  List<CaseRow> candidates(CaseRow row, Journal journal) {
    NameSearch cases = new NameSearch(in);
    return Stream.concat(linkedIn(journal), cases.sharingPartOfName(cases.peopleIn(row)).stream())
        .toList();
  }

  /** The same, among some cases. */
  List<CaseRow> candidates(CaseRow row, Journal journal, List<CaseRow> among) {
    NameSearch cases = new NameSearch(in);
    List<String> ids = among.stream().map(CaseRow::id).toList();
    return Stream.concat(
            linkedIn(journal).filter(linked -> ids.contains(linked.id())),
            cases.sharingPartOfName(cases.peopleIn(row), among).stream())
        .toList();
  }

  /** Returns the cases that a change to a case's people may have related to it. */
  List<CaseRow> newCandidates(String caseId, Journal before, Journal after) {
    CasePeople added = new SoughtPeople(in, caseId).addedSince(before, after);
    return Stream.concat(linkedIn(after), new NameSearch(in).sharingPartOfName(added).stream())
        .toList();
  }

  private Stream<CaseRow> linkedIn(Journal journal) {
    return CaseLinks.in(journal).keySet().stream().flatMap(link -> in.data().caseOf(link).stream());
  }

  /** Returns the other cases in which an agency has ever restricted something. */
  List<CaseRow> restricting(String caseId) {
    return ProtectedCases.marked(in, caseId, CaseAccessProjection.RESTRICTED);
  }

  /** A case detail that is only yes or no cannot say who a person is. */
  static boolean mayChangePeople(JournalEvent event) {
    return event instanceof ReviewEvent.FactsRecorded
        ? !event.answers().values().stream().allMatch(Value.YesNo.class::isInstance)
        : ABOUT_PEOPLE.stream().anyMatch(kind -> kind.isInstance(event));
  }

  /** Few cases have a restriction or a warning, and only one that may be related is read. */
  private boolean takeFromRelated(
      String caseId, Journal journal, List<JournalEntry> entries, ProtectedCases others) {
    if (!RestrictedWords.hasText(entries)) {
      return false;
    }
    List<CaseRow> sources = others.restrictedOrWarned();
    if (sources.isEmpty()) {
      return false;
    }
    CaseRow row = new NameSearch(in).row(caseId);
    Set<String> mayBeRelated =
        candidates(row, journal, sources).stream().map(CaseRow::id).collect(Collectors.toSet());
    if (mayBeRelated.isEmpty()) {
      return false;
    }
    CaseLoader cases = in.data().cases();
    Map<CaseRow, CaseIdentifiers> identifiers =
        cases.identifiersOf(
            sources.stream().filter(source -> mayBeRelated.contains(source.id())).toList());
    Predicate<RestrictedWords> repeated =
        RestrictedWords.repeatedIn(
            entries, identifiers.values().stream().map(CaseIdentifiers::restricted).toList());
    boolean added = false;
    for (var each : identifiers.entrySet()) {
      CaseRow source = each.getKey();
      Optional<Ground> ground =
          repeated.test(each.getValue().restricted())
              ? relation(new NameSearch(in).row(caseId), source)
              : Optional.empty();
      if (ground.isPresent()) {
        added |=
            carry(
                originals(source.id(), cases.peek(source).journal()),
                original -> false,
                ground.get(),
                caseId);
      }
    }
    return added;
  }

  private boolean carry(
      Map<Source, RestrictedWords> originals,
      Predicate<Source> isNew,
      Ground ground,
      String caseId) {
    CopyRecorder copies = new CopyRecorder(in);
    boolean added = false;
    for (Map.Entry<Source, RestrictedWords> original : originals.entrySet()) {
      Source source = original.getKey();
      Journal journal = copies.journalOf(caseId);
      boolean isAddress = source.protection().type() == ProtectionKey.Type.ADDRESS;
      if (isAddress
          && !isNew.test(source)
          && UnsafeAddressCarrier.wasLiftedForPerson(source, journal)) {
        continue;
      }
      RestrictedWords words =
          isAddress ? notRecorded(original.getValue(), journal) : original.getValue();
      RestrictedWords sentences = isNew.test(source) ? words : notRevealed(words, source, journal);
      Set<QuotedWords> repeats =
          new LinkedHashSet<>(
              RestrictedContent.in(journal).repeatsOf(sentences, source.protection()));
      Set<QuotedWords> missing = new LinkedHashSet<>(repeats);
      List<JournalEvent> further = new ArrayList<>();
      for (KnownEntry known : RestrictedContent.protectedElsewhere(journal).toList()) {
        List<QuotedWords> recorded = ((ProtectionsRecorded) known.event()).quotations();
        recorded.forEach(missing::remove);
        if (!Collections.disjoint(recorded, repeats)) {
          var copy =
              new ProtectionCarried(ProtectionKey.quotation(known.sequence()), source, ground);
          CopyRecorder.furtherSource(journal, copy).ifPresent(further::add);
        }
      }
      List<JournalEvent> events = new ArrayList<>();
      if (!missing.isEmpty()) {
        events.add(new ProtectionsRecorded(List.copyOf(missing), List.of(), List.of()));
        events.add(
            new ProtectionCarried(ProtectionKey.quotation(journal.size() + 1L), source, ground));
      }
      events.addAll(further);
      added |= copies.append(caseId, events);
    }
    return added;
  }

  /** An address that the case gives as someone's is left to {@link UnsafeAddressCarrier}. */
  private RestrictedWords notRecorded(RestrictedWords address, Journal journal) {
    return address.notIn(
        String.join(
            "\n", WarnedAddresses.in(journal, in.data().history().meanings()).typed().values()));
  }

  /** Leaves out each sentence whose copy a person has lifted or allowed in this case. */
  private static RestrictedWords notRevealed(
      RestrictedWords sentences, Source source, Journal journal) {
    ProtectionHistory history = ProtectionHistory.of(journal);
    // An earlier release withdrew copies itself, which was no one's decision.
    Set<Long> withdrawn = new HashSet<>();
    for (JournalEntry entry : journal) {
      if (entry.event() instanceof CorrectionEvent.Corrected correction
          && correction.field().equals(CorrectionEvent.Corrected.WITHDRAWN)
          && !entry.metadata().by().equals(Actor.SERVICE)) {
        withdrawn.add(correction.sequence());
      }
    }
    List<ProtectionKey> narrowed = new ArrayList<>();
    List<QuotedWords> lifted = new ArrayList<>();
    for (JournalEntry entry : journal) {
      if (entry.event() instanceof ProtectionsRecorded recorded) {
        ProtectionKey key = ProtectionKey.quotation(entry.sequence());
        if (withdrawn.contains(entry.sequence())) {
          lifted.addAll(recorded.quotations());
        } else if (history.latest(key, Decision.ALLOW).isPresent()) {
          narrowed.add(key);
        }
      }
    }
    if (lifted.isEmpty() && narrowed.isEmpty()) {
      return sentences;
    }
    RestrictedContent content = RestrictedContent.in(journal);
    return sentences.only(
        sentence ->
            narrowed.stream().noneMatch(key -> history.allows(key, sentence))
                && content.repeatsOf(sentences.only(sentence::equals), source.protection()).stream()
                    .noneMatch(
                        repeat -> lifted.stream().anyMatch(words -> overlap(words, repeat))));
  }

  private static boolean overlap(QuotedWords first, QuotedWords second) {
    return first.answer().equals(second.answer())
        && first.cell().equals(second.cell())
        && first.from() < second.to()
        && second.from() < first.to();
  }

  /** Returns why a case takes copies from another, if it does. */
  Optional<Ground> relation(CaseRow row, CaseRow source) {
    if (row.id().equals(source.id()) || in.data().cases().isMatter(row.kind())) {
      return Optional.empty();
    }
    if (CaseLinks.in(in.data().cases().peek(row).journal()).containsKey(source.reference())) {
      return Optional.of(Ground.LINK);
    }
    NameSearch cases = new NameSearch(in);
    return cases.peopleIn(row).overlaps(cases.peopleIn(source))
        ? Optional.of(Ground.SAME_PERSON)
        : Optional.empty();
  }
}
