package org.candour.application.cases;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.common.identifiers.CaseIdentifiers;
import org.candour.application.common.referral.ReferralMatcher;
import org.candour.application.common.referral.ReferralSource;
import org.candour.application.common.referral.UnacceptedReferral;
import org.candour.application.common.request.PartnershipData.StoredJournal;
import org.candour.application.common.request.ServiceEntries;
import org.candour.application.common.request.StoredCase;
import org.candour.application.common.store.CaseRow;
import org.candour.application.common.store.Ids;
import org.candour.application.common.store.referral.PublicReferralRepository;
import org.candour.application.common.store.referral.ReferralAccessRepository;
import org.candour.application.common.store.referral.ReferralAccessRepository.Exclusion;
import org.candour.application.messaging.mail.ConflictNotifier;
import org.candour.application.messaging.mail.MailEnqueuer;
import org.candour.application.messaging.mail.PublicReferralNotifier;
import org.candour.domain.body.Actor;
import org.candour.domain.criteria.CaseSubject;
import org.candour.domain.criteria.SearchNormaliser;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.AccessEvent.ConflictDeclared;
import org.candour.domain.journal.CorrectionEvent;
import org.candour.domain.journal.EntryMetadata;
import org.candour.domain.journal.FamilyEvent;
import org.candour.domain.journal.FurtherReferralEvent;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.JournalSubject;
import org.candour.domain.journal.NoteEvent;
import org.candour.domain.journal.PublicReferralEvent.ReferralConflictRecorded;
import org.candour.domain.journal.ScrutinyAuditEvent;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.AccessEngine;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.family.CasePeople;
import org.candour.engine.participants.AccessRecord;
import org.jspecify.annotations.Nullable;

/**
 * Carries conflicts of interest between the cases and referrals whose people {@link
 * CasePeople#overlaps overlap}, and records them in the service's name.
 *
 * <p>A carried conflict is carried on in turn, because a child's second referral need not name the
 * sister through whom her first was closed. It stops at a case in which it has been ended, and at
 * an earlier case that it would close to the whole business unit.
 *
 * <p>It keeps what it has read, so use it within one transaction.
 */
public final class ConflictCarrier {
  /** Names no other record, because a reader may be unable to open it. */
  private static final Map<String, Value> REASON =
      Map.of(
          AccessRecord.REASON,
          new Value.Text("Carried over from a referral or case about the same person or family."));

  /** The events that can change who is in a case, or to whom it is closed. */
  private static final List<Class<?>> RELEVANT =
      List.of(
          ConflictDeclared.class,
          ScrutinyAuditEvent.BlindAuditBegan.class,
          CorrectionEvent.class,
          FamilyEvent.class,
          FurtherReferralEvent.class,
          NoteEvent.class);

  /**
   * One person's conflict of interest.
   *
   * @param isNew whether the current command declared it
   * @param carried whether it was itself carried to the record that passes it on
   */
  record Conflict(PersonId person, Instant since, boolean isNew, boolean carried) {
    Conflict(PersonId person, Instant since, boolean isNew) {
      this(person, since, isNew, false);
    }

    Conflict passedOn() {
      return new Conflict(person, since, isNew, true);
    }

    /** A match that is made after a case was opened excludes its referrer too. */
    Conflict sinceAfterOpening() {
      return new Conflict(person, Instant.MAX, isNew);
    }
  }

  /** A case or referral that has conflicts. */
  private record Source(CasePeople people, List<Conflict> conflicts) {}

  private final ReferralSource in;
  private final MailEnqueuer mail;
  private @Nullable List<Source> conflictedCases;
  private @Nullable Map<CaseRow, CaseIdentifiers> identifiers;

  public ConflictCarrier(ReferralSource in) {
    this.in = in;
    this.mail = new MailEnqueuer(in.partnership(), in.tx(), in.data(), in.now());
  }

  /** Returns the conflicts that a new case about these people takes over. */
  List<Conflict> inheritedBy(CasePeople people) {
    return inRecords(people::overlaps).toList();
  }

  /** Gives a new case those conflicts, and returns whether that added entries to it. */
  boolean afterOpening(String caseId, CasePeople people, List<Conflict> inherited) {
    return exchange(caseId, people, List.of(), inherited);
  }

  /**
   * Follows a command on a case, and returns whether that added entries to it.
   *
   * @param row the case before the command
   */
  boolean afterChange(CaseRow row, CaseUpdate update) {
    CaseSubject about = CaseSubject.of(update.after().facts());
    List<JournalEvent> events = update.appended().stream().map(JournalEntry::event).toList();
    if (about.equals(row.about())
        && events.stream()
            .noneMatch(event -> RELEVANT.stream().anyMatch(kind -> kind.isInstance(event)))) {
      return false;
    }
    CaseFile after = update.derived().caseFile();
    CaseFile before =
        in.data()
            .asCaseFile(
                row.id(), update.journal().subList(0, update.journal().size() - events.size()));
    CasePeople people = ReferralMatcher.people(about, after);
    CasePeople earlier = ReferralMatcher.people(row.about(), before);
    AccessRecord access = AccessEngine.access(after);
    AccessRecord earlierAccess = AccessEngine.access(before);
    if (people.equals(earlier)
        && earlierAccess.excluded().entrySet().containsAll(access.excluded().entrySet())) {
      return false;
    }
    if (!access.excluded().isEmpty()) {
      closeReferrals(row.id(), Stream.of(earlier, people).distinct().toList());
    }
    List<Conflict> incoming =
        people.equals(earlier)
            ? List.of()
            : inRecords(other -> people.overlaps(other) && !earlier.overlaps(other))
                .map(Conflict::sinceAfterOpening)
                .toList();
    Predicate<PersonId> isNew = person -> !earlierAccess.conflicts().containsKey(person);
    return exchange(row.id(), people, conflictsIn(after, isNew), incoming);
  }

  /** Catches up with a case that an earlier release, a restore or a concurrent command changed. */
  public void backfill(CaseRow row, CaseFile caseFile) {
    CasePeople people = ReferralMatcher.people(row.about(), caseFile);
    exchange(
        row.id(),
        people,
        conflictsIn(caseFile),
        sparingLastManager(row.id(), fromCases(people::overlaps).toList()));
  }

  /** Gives a public referral that has just arrived the conflicts recorded on other referrals. */
  public void afterArrival(String reference) {
    if (!repository().ownConflicts(in.partnership()).isEmpty()) {
      CasePeople people = referral(reference).orElseThrow().people();
      fromReferrals(people::overlaps).forEach(conflict -> record(reference, conflict.person()));
    }
  }

  /** Passes on a conflict that has just been recorded on a public referral. */
  public void afterDeclaration(String reference, PersonId person) {
    CasePeople people = referral(reference).orElseThrow().people();
    for (UnacceptedReferral other : UnacceptedReferral.all(in)) {
      if (other.people().overlaps(people)) {
        record(other.row().reference(), person);
      }
    }
    spread(people, List.of(new Conflict(person, in.now(), true)));
  }

  /**
   * Gives a case the conflicts that closed a referral which it has taken in, even if the names that
   * matched have since been corrected or erased.
   */
  public void afterAcceptance(List<Exclusion> exclusions, String caseId) {
    List<Conflict> incoming = new ArrayList<>();
    for (Exclusion exclusion : exclusions) {
      // A blind audit also closes a case, but is no conflict.
      if (exclusion
          .caseId()
          .map(id -> AccessEngine.access(file(id)).conflicts().containsKey(exclusion.person()))
          .orElse(true)) {
        incoming.add(new Conflict(exclusion.person(), in.now(), false));
      }
    }
    if (!incoming.isEmpty()) {
      exchange(caseId, peopleIn(row(caseId)), List.of(), incoming);
    }
  }

  /** Records the incoming conflicts in a case, and passes them on with those that it had. */
  private boolean exchange(
      String caseId, CasePeople people, List<Conflict> own, List<Conflict> incoming) {
    List<Conflict> added = record(caseId, people, incoming);
    spread(people, Stream.concat(own.stream(), added.stream().map(Conflict::passedOn)).toList());
    return !added.isEmpty();
  }

  private void spread(CasePeople from, List<Conflict> conflicts) {
    if (conflicts.isEmpty()) {
      return;
    }
    for (CaseRow row : sharingPartOfName(from)) {
      CasePeople people = peopleIn(row);
      if (people.overlaps(from)) {
        exchange(row.id(), people, List.of(), sparingLastManager(row.id(), conflicts));
      }
    }
  }

  /**
   * A half-sibling's referral can link two unrelated cases. Their managers must not then lose the
   * cases that they have been running, through conflicts that nobody declared about those families.
   */
  private List<Conflict> sparingLastManager(String caseId, List<Conflict> conflicts) {
    if (conflicts.stream().noneMatch(Conflict::carried)) {
      return conflicts;
    }
    Set<PersonId> managers = new HashSet<>(in.data().authorityAt(in.now()).businessUnitMembers());
    managers.removeAll(AccessEngine.access(file(caseId)).conflicts().keySet());
    conflicts.stream()
        .filter(conflict -> !conflict.carried())
        .map(Conflict::person)
        .forEach(managers::remove);
    boolean leavesNobody = conflicts.stream().map(Conflict::person).toList().containsAll(managers);
    return conflicts.stream()
        .filter(conflict -> !(leavesNobody && managers.contains(conflict.person())))
        .toList();
  }

  /** Appends the conflicts that apply to a case, and returns them. */
  private List<Conflict> record(String caseId, CasePeople people, List<Conflict> incoming) {
    if (incoming.isEmpty()) {
      return List.of();
    }
    CaseFile caseFile = file(caseId);
    Set<PersonId> conflicted = new HashSet<>(AccessEngine.access(caseFile).conflicts().keySet());
    EntryMetadata opening = caseFile.journal().get(0).metadata();
    List<Conflict> added = new ArrayList<>();
    for (Conflict conflict : incoming) {
      PersonId person = conflict.person();
      if (conflicted.contains(person) || (!conflict.isNew() && hadConflict(caseFile, person))) {
        continue;
      }
      if (!conflict.isNew()
          && person.equals(opening.by().person())
          && !conflict.since().isAfter(opening.recorded())) {
        // Losing their own referral would tell the referrer whom the other case is about.
        new ConflictNotifier(mail).referrerNotExcluded(caseId, person);
      } else {
        conflicted.add(person);
        added.add(conflict);
      }
    }
    if (!added.isEmpty()) {
      long sequence = append(caseId, added);
      closeReferrals(caseId, List.of(people));
      new ConflictNotifier(mail).carried(caseId, sequence, AccessEngine.access(file(caseId)));
    }
    return added;
  }

  private static boolean hadConflict(CaseFile caseFile, PersonId person) {
    return caseFile.journal().stream()
        .anyMatch(
            entry ->
                entry.effective()
                    && entry.event() instanceof ConflictDeclared declared
                    && declared.person().equals(person));
  }

  /** Returns the sequence number of the first new entry. */
  private long append(String caseId, List<Conflict> conflicts) {
    JournalSubject subject = JournalSubject.ofCase(caseId);
    StoredJournal journal = in.data().journal(subject, caseId);
    // Another node's clock may be ahead, and the projections must cover the new entries.
    Instant last = journal.entries().get(journal.entries().size() - 1).metadata().recorded();
    ServiceEntries entries = entriesAt(last.isAfter(in.now()) ? last : in.now());
    entries.append(
        subject,
        caseId,
        journal,
        conflicts.stream()
            .<JournalEvent>map(conflict -> new ConflictDeclared(conflict.person(), REASON))
            .toList());
    in.data().cases().markChanged(caseId);
    entries.reproject(caseId, in.data().journal(subject, caseId));
    return journal.entries().size() + 1L;
  }

  private void record(String referral, PersonId person) {
    if (repository()
        .ownConflicts(in.partnership())
        .contains(new Exclusion(referral, person, Optional.empty()))) {
      return;
    }
    entriesAt(in.now())
        .append(
            JournalSubject.ofPartnership(in.partnership().value()),
            Ids.ofPartnership(in.partnership()),
            in.journal(),
            List.of(new ReferralConflictRecorded(referral, person, true)));
    repository().setConflict(in.partnership(), referral, person, true);
  }

  /** A referral that no case has yet follows the cases that it matches, until it is accepted. */
  private void closeReferrals(String caseId, List<CasePeople> versions) {
    new ReferralMatcher(in).matchCase(caseId, versions);
    new PublicReferralNotifier(mail).accessChanged();
  }

  private Stream<Conflict> inRecords(Predicate<CasePeople> matches) {
    return Stream.concat(fromCases(matches), fromReferrals(matches));
  }

  private Stream<Conflict> fromCases(Predicate<CasePeople> matches) {
    if (conflictedCases == null) {
      List<String> ids = repository().casesWithExclusions(in.partnership());
      List<CaseRow> rows = ids.isEmpty() ? List.of() : in.tx().cases().byIds(in.partnership(), ids);
      conflictedCases = new ArrayList<>();
      List<StoredCase> cases = in.data().cases().inBatches(rows);
      for (int i = 0; i < rows.size(); i++) {
        CaseFile caseFile = cases.get(i).caseFile();
        conflictedCases.add(
            new Source(
                ReferralMatcher.people(rows.get(i).about(), caseFile), conflictsIn(caseFile)));
      }
    }
    return conflictedCases.stream()
        .filter(source -> matches.test(source.people()))
        .flatMap(source -> source.conflicts().stream());
  }

  private Stream<Conflict> fromReferrals(Predicate<CasePeople> matches) {
    List<Conflict> found = new ArrayList<>();
    for (Exclusion own : repository().ownConflicts(in.partnership())) {
      referral(own.referral())
          .filter(referral -> matches.test(referral.people()))
          .ifPresent(
              referral -> found.add(new Conflict(own.person(), referral.row().received(), false)));
    }
    return found.stream();
  }

  private static List<Conflict> conflictsIn(CaseFile caseFile) {
    return conflictsIn(caseFile, person -> false);
  }

  private static List<Conflict> conflictsIn(CaseFile caseFile, Predicate<PersonId> isNew) {
    return AccessEngine.access(caseFile).conflicts().entrySet().stream()
        .map(
            each ->
                new Conflict(
                    each.getKey(),
                    each.getValue().start(),
                    isNew.test(each.getKey()),
                    wasCarried(caseFile, each.getKey())))
        .toList();
  }

  private static boolean wasCarried(CaseFile caseFile, PersonId person) {
    return caseFile
        .journal()
        .activeEntries(ConflictDeclared.class)
        .filter(known -> ((ConflictDeclared) known.event()).person().equals(person))
        .reduce((earlier, later) -> later)
        .filter(known -> known.entry().metadata().by().equals(Actor.SERVICE))
        .isPresent();
  }

  /** Narrows the search to the cases that can overlap, so that few have to be loaded. */
  List<CaseRow> sharingPartOfName(CasePeople people) {
    if (identifiers == null) {
      identifiers = in.data().cases().allIdentifiers();
    }
    Set<String> words =
        people
            .everyone()
            .flatMap(person -> person.identifyingNames().stream())
            .flatMap(List::stream)
            .collect(Collectors.toSet());
    return identifiers.entrySet().stream()
        .filter(
            each ->
                each.getValue().names().stream()
                    .flatMap(name -> SearchNormaliser.terms(name).stream())
                    .anyMatch(words::contains))
        .map(Map.Entry::getKey)
        .toList();
  }

  CasePeople peopleIn(CaseRow row) {
    return ReferralMatcher.people(row.about(), in.data().cases().file(row));
  }

  private CaseFile file(String caseId) {
    return in.data().cases().file(row(caseId));
  }

  CaseRow row(String caseId) {
    return in.tx().cases().byId(in.partnership(), caseId).orElseThrow();
  }

  private Optional<UnacceptedReferral> referral(String reference) {
    return in.tx()
        .repository(PublicReferralRepository.class)
        .find(in.partnership(), reference)
        .flatMap(row -> UnacceptedReferral.of(in, row));
  }

  private ServiceEntries entriesAt(Instant now) {
    return new ServiceEntries(in.partnership(), in.tx(), in.data(), now);
  }

  private ReferralAccessRepository repository() {
    return in.tx().repository(ReferralAccessRepository.class);
  }
}
