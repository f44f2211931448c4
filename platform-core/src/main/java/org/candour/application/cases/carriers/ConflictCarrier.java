package org.candour.application.cases.carriers;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.candour.application.common.projection.DerivedCase;
import org.candour.application.common.referral.ReferralMatcher;
import org.candour.application.common.referral.ReferralSource;
import org.candour.application.common.referral.SpreadingConflicts;
import org.candour.application.common.referral.SpreadingConflicts.Conflict;
import org.candour.application.common.referral.UnacceptedReferral;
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
import org.candour.domain.criteria.CaseSubject;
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
import org.candour.domain.journal.ProtectionEvent.Ground;
import org.candour.domain.journal.ProtectionEvent.ProtectionCarried;
import org.candour.domain.journal.ProtectionEvent.Source;
import org.candour.domain.journal.ProtectionKey;
import org.candour.domain.journal.PublicReferralEvent.ReferralConflictRecorded;
import org.candour.domain.journal.ScrutinyAuditEvent;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.family.CasePeople;
import org.candour.engine.participants.AccessRecord;
import org.candour.engine.validation.Journal;
import org.jspecify.annotations.Nullable;

/**
 * Copies conflicts of interest to the cases and referrals that they {@linkplain SpreadingConflicts
 * reach}, in the service's name.
 *
 * <p>A conflict that was ended in a record returns only when a person declares it anew. A copy is
 * not passed on to an earlier case that it would close to the whole business unit.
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

  /** How a conflict comes to a record. */
  private enum Arrival {
    /** A person has just declared it, so it applies even where it was once ended. */
    DECLARED,
    /** The records have just come to match, so it excludes even the case's referrer. */
    MATCHED,
    STANDING
  }

  /** A case that is closed to someone. */
  private record ClosedCase(String id, Journal journal, CasePeople people) {}

  private final ReferralSource in;
  private final MailEnqueuer mail;
  private final SpreadingConflicts conflicts;
  private final CopyRecorder copies;
  private final NameSearch names;
  private final Map<String, ClosedCase> closedCases = new HashMap<>();
  private @Nullable List<CaseRow> closedRows;

  public ConflictCarrier(ReferralSource in) {
    this.in = in;
    this.mail = new MailEnqueuer(in.partnership(), in.tx(), in.data(), in.now());
    this.conflicts = new SpreadingConflicts(in);
    this.copies = new CopyRecorder(in);
    this.names = new NameSearch(in);
  }

  /** Returns the conflicts that a new case about these people takes over. */
  public List<Conflict> inheritedBy(CasePeople people) {
    return Stream.concat(fromCases(people), fromReferrals(people)).toList();
  }

  /** Gives a new case those conflicts, and returns whether that added entries to it. */
  public boolean afterOpening(String caseId, CasePeople people, List<Conflict> inherited) {
    return receive(caseId, people, inherited, Arrival.STANDING);
  }

  /**
   * Follows a command on a case, and returns whether that added entries to it.
   *
   * @param row the case before the command
   */
  public boolean afterChange(CaseRow row, Journal before, DerivedCase derived) {
    CaseSubject about = CaseSubject.of(derived.assessment().facts());
    Journal after = derived.caseFile().journal();
    if (about.equals(row.about())
        && after.subList(before.size(), after.size()).stream()
            .map(JournalEntry::event)
            .noneMatch(event -> RELEVANT.stream().anyMatch(kind -> kind.isInstance(event)))) {
      return false;
    }
    CasePeople people = ReferralMatcher.people(about, derived.caseFile());
    CasePeople earlier =
        ReferralMatcher.people(row.about(), in.data().asCaseFile(row.id(), before));
    AccessRecord access = AccessRecord.of(after);
    AccessRecord earlierAccess = AccessRecord.of(before);
    if (people.equals(earlier)
        && earlierAccess.excluded().entrySet().containsAll(access.excluded().entrySet())) {
      return false;
    }
    if (!access.excluded().isEmpty()) {
      closeReferrals(row.id(), Stream.of(earlier, people).distinct().toList());
    }
    List<Conflict> outgoing = conflicts.inCase(row.id(), after, people);
    for (Conflict own : outgoing) {
      boolean isNew = !earlierAccess.conflicts().containsKey(own.person());
      spread(List.of(own), isNew ? Arrival.DECLARED : Arrival.STANDING);
    }
    List<Conflict> incoming =
        people.equals(earlier)
            ? List.of()
            : inheritedBy(people).stream().filter(conflict -> !conflict.reaches(earlier)).toList();
    receive(row.id(), people, incoming, Arrival.MATCHED);
    return !(outgoing.isEmpty() && incoming.isEmpty())
        && copies.journalOf(row.id()).size() > after.size();
  }

  /** Catches up with a case that an earlier release, a restore or a concurrent command changed. */
  public void backfill(CaseRow row, CaseFile caseFile) {
    CasePeople people = ReferralMatcher.people(row.about(), caseFile);
    receive(
        row.id(),
        people,
        sparingLastManager(row.id(), fromCases(people).toList()),
        Arrival.STANDING);
    spread(conflicts.inCase(row.id(), caseFile.journal(), people), Arrival.STANDING);
  }

  /** Gives a public referral that has just arrived the conflicts recorded on other referrals. */
  public void afterArrival(String reference) {
    if (!repository().ownConflicts(in.partnership()).isEmpty()) {
      UnacceptedReferral referral = referral(reference).orElseThrow();
      fromReferrals(referral.people())
          .toList()
          .forEach(conflict -> receive(referral, conflict.person(), Arrival.STANDING));
    }
  }

  /** Passes on a conflict that has just been recorded on a public referral. */
  public void afterDeclaration(String reference, PersonId person) {
    spreadFrom(referral(reference).orElseThrow(), person, Arrival.DECLARED);
  }

  /**
   * Gives a case the conflicts that closed a referral which it has taken in, even if the names that
   * matched have since been corrected or erased.
   */
  public void afterAcceptance(List<Exclusion> exclusions, String caseId) {
    if (exclusions.isEmpty()) {
      return;
    }
    CasePeople people = names.peopleIn(names.row(caseId));
    List<Conflict> incoming = new ArrayList<>();
    for (Exclusion exclusion : exclusions) {
      PersonId person = exclusion.person();
      ProtectionKey key = ProtectionKey.conflict(person);
      Optional<String> from = exclusion.caseId();
      // A blind audit also closes a case, but is no conflict.
      if (from.map(id -> accessTo(id).conflicts().containsKey(person)).orElse(true)) {
        Source source =
            from.map(id -> Source.inCase(id, key))
                .orElseGet(() -> Source.inReferral(exclusion.referral(), key));
        incoming.add(new Conflict(person, in.now(), from.isEmpty(), source, people));
      }
    }
    record(caseId, people, incoming, Arrival.STANDING);
    spread(conflicts.inCase(caseId, copies.journalOf(caseId), people), Arrival.STANDING);
  }

  /** Records conflicts in a case and passes the copies on. Returns whether it added entries. */
  private boolean receive(
      String caseId, CasePeople people, List<Conflict> incoming, Arrival arrival) {
    if (incoming.isEmpty()) {
      return false;
    }
    int size = copies.journalOf(caseId).size();
    Set<PersonId> added = record(caseId, people, incoming, arrival);
    if (!added.isEmpty()) {
      spread(
          conflicts.inCase(caseId, copies.journalOf(caseId), people).stream()
              .filter(conflict -> added.contains(conflict.person()))
              .toList(),
          Arrival.STANDING);
    }
    return copies.journalOf(caseId).size() > size;
  }

  /** Passes the conflicts of one record on to the cases that they reach. */
  private void spread(List<Conflict> own, Arrival arrival) {
    if (own.isEmpty()) {
      return;
    }
    for (CaseRow row : names.sharingPartOfName(own.get(0).people())) {
      CasePeople people = names.peopleIn(row);
      List<Conflict> reaching = own.stream().filter(conflict -> conflict.reaches(people)).toList();
      receive(row.id(), people, sparingLastManager(row.id(), reaching), arrival);
    }
  }

  private void spreadFrom(UnacceptedReferral referral, PersonId person, Arrival arrival) {
    conflicts
        .inReferral(referral, person)
        .ifPresent(
            conflict -> {
              spread(List.of(conflict), arrival);
              UnacceptedReferral.all(in).stream()
                  .filter(other -> conflict.reaches(other.people()))
                  .forEach(other -> receive(other, person, arrival));
            });
  }

  /**
   * A half-sibling's referral can link two unrelated cases. Their managers must not then lose the
   * cases that they have been running, through conflicts that no one declared about those families.
   */
  private List<Conflict> sparingLastManager(String caseId, List<Conflict> incoming) {
    if (incoming.stream().allMatch(Conflict::original)) {
      return incoming;
    }
    Set<PersonId> managers = new HashSet<>(in.data().authorityAt(in.now()).businessUnitMembers());
    managers.removeAll(accessTo(caseId).conflicts().keySet());
    incoming.stream().filter(Conflict::original).map(Conflict::person).forEach(managers::remove);
    boolean leavesNoOne = incoming.stream().map(Conflict::person).toList().containsAll(managers);
    return incoming.stream()
        .filter(conflict -> !(leavesNoOne && managers.contains(conflict.person())))
        .toList();
  }

  /** Appends the conflicts that apply to a case, and returns the people whom it newly excludes. */
  private Set<PersonId> record(
      String caseId, CasePeople people, List<Conflict> incoming, Arrival arrival) {
    Journal journal = copies.journalOf(caseId);
    Set<PersonId> conflicted = AccessRecord.of(journal).conflicts().keySet();
    Set<PersonId> added = new HashSet<>();
    Set<JournalEvent> events = new LinkedHashSet<>();
    for (Conflict conflict :
        incoming.stream()
            .filter(conflict -> !conflict.source().id().equals(caseId))
            .sorted(Comparator.comparing(Conflict::original).reversed())
            .toList()) {
      PersonId person = conflict.person();
      var copy =
          new ProtectionCarried(
              ProtectionKey.conflict(person), conflict.source(), Ground.SAME_PERSON);
      if (conflicted.contains(person)) {
        if (conflict.original() && SpreadingConflicts.hasSource(journal, person)) {
          CopyRecorder.furtherSource(journal, copy).ifPresent(events::add);
        }
      } else if (added.contains(person)) {
        if (conflict.original()) {
          events.add(copy);
        }
      } else if (arrival == Arrival.DECLARED || !SpreadingConflicts.hadConflict(journal, person)) {
        if (arrival == Arrival.STANDING && referredDespite(conflict, journal)) {
          new ConflictNotifier(mail).referrerNotExcluded(caseId, person);
        } else {
          added.add(person);
          events.add(new ConflictDeclared(person, REASON));
          events.add(copy);
        }
      }
    }
    if (copies.append(caseId, List.copyOf(events)) && !added.isEmpty()) {
      closeReferrals(caseId, List.of(people));
      new ConflictNotifier(mail).ifUnmanaged(caseId, journal.size() + 1L, accessTo(caseId));
    }
    return added;
  }

  /** Losing their own referral would tell the referrer whom the other case is about. */
  private static boolean referredDespite(Conflict conflict, Journal journal) {
    EntryMetadata opening = journal.get(0).metadata();
    return conflict.person().equals(opening.by().person())
        && !conflict.since().isAfter(opening.recorded());
  }

  private void receive(UnacceptedReferral referral, PersonId person, Arrival arrival) {
    String reference = referral.row().reference();
    var ended = new ReferralConflictRecorded(reference, person, false);
    if (repository()
            .ownConflicts(in.partnership())
            .contains(new Exclusion(reference, person, Optional.empty()))
        || (arrival != Arrival.DECLARED
            && in.journal()
                .entries()
                .active(ReferralConflictRecorded.class)
                .anyMatch(ended::equals))) {
      return;
    }
    new ServiceEntries(in.partnership(), in.tx(), in.data(), in.now())
        .append(
            JournalSubject.ofPartnership(in.partnership().value()),
            Ids.ofPartnership(in.partnership()),
            in.journal(),
            List.of(new ReferralConflictRecorded(reference, person, true)));
    repository().setConflict(in.partnership(), reference, person, true);
    spreadFrom(referral, person, Arrival.STANDING);
  }

  /** A referral that no case has yet follows the cases that it matches, until it is accepted. */
  private void closeReferrals(String caseId, List<CasePeople> versions) {
    new ReferralMatcher(in).matchCase(caseId, versions);
    new PublicReferralNotifier(mail).accessChanged();
  }

  private Stream<Conflict> fromCases(CasePeople people) {
    if (closedRows == null) {
      List<String> ids = repository().casesWithExclusions(in.partnership());
      closedRows = ids.isEmpty() ? List.of() : in.tx().cases().byIds(in.partnership(), ids);
    }
    List<CaseRow> rows = names.mayShareWord(people, closedRows);
    List<CaseRow> unread = rows.stream().filter(row -> !closedCases.containsKey(row.id())).toList();
    List<StoredCase> cases = in.data().cases().inBatches(unread);
    for (int i = 0; i < unread.size(); i++) {
      CaseRow row = unread.get(i);
      CaseFile caseFile = cases.get(i).caseFile();
      closedCases.put(
          row.id(),
          new ClosedCase(
              row.id(), caseFile.journal(), ReferralMatcher.people(row.about(), caseFile)));
    }
    return rows.stream()
        .map(row -> Objects.requireNonNull(closedCases.get(row.id())))
        .filter(closed -> closed.people().overlaps(people))
        .flatMap(
            closed -> conflicts.inCase(closed.id(), closed.journal(), closed.people()).stream())
        .filter(conflict -> conflict.reaches(people));
  }

  private Stream<Conflict> fromReferrals(CasePeople people) {
    List<Conflict> found = new ArrayList<>();
    for (Exclusion own : repository().ownConflicts(in.partnership())) {
      referral(own.referral())
          .filter(referral -> referral.people().overlaps(people))
          .flatMap(referral -> conflicts.inReferral(referral, own.person()))
          .filter(conflict -> conflict.reaches(people))
          .ifPresent(found::add);
    }
    return found.stream();
  }

  private AccessRecord accessTo(String caseId) {
    return AccessRecord.of(copies.journalOf(caseId));
  }

  private Optional<UnacceptedReferral> referral(String reference) {
    return in.tx()
        .repository(PublicReferralRepository.class)
        .find(in.partnership(), reference)
        .flatMap(row -> UnacceptedReferral.of(in, row));
  }

  private ReferralAccessRepository repository() {
    return in.tx().repository(ReferralAccessRepository.class);
  }
}
