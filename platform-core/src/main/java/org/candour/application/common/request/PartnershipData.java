package org.candour.application.common.request;

import java.time.Instant;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.common.journal.JournalReader;
import org.candour.application.common.journal.PersonalValueEraser;
import org.candour.application.common.store.CaseRow;
import org.candour.application.common.store.Ids;
import org.candour.application.common.store.PartnershipRepository;
import org.candour.application.common.store.PersonRow;
import org.candour.application.common.store.Store;
import org.candour.application.common.store.StoredCalendar;
import org.candour.application.common.store.StoredEntry;
import org.candour.application.common.store.StoredValue;
import org.candour.application.common.store.minutes.MinutesTextRow;
import org.candour.application.common.store.notes.NoteRepository;
import org.candour.application.common.store.webhooks.WebhookRow;
import org.candour.domain.body.appointment.Appointments;
import org.candour.domain.body.appointment.AwayPeriod;
import org.candour.domain.body.appointment.CoverPeriod;
import org.candour.domain.framework.Framework;
import org.candour.domain.framework.FrameworkHistory;
import org.candour.domain.framework.Mergers;
import org.candour.domain.journal.AgendaEvent.ItemListed;
import org.candour.domain.journal.BusinessEvent;
import org.candour.domain.journal.CorrectionEvent;
import org.candour.domain.journal.HashChain;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.JournalSubject;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.tenancy.PersonNames;
import org.candour.domain.time.EventTime;
import org.candour.domain.time.WorkingCalendar;
import org.candour.domain.time.WorkingCalendar.MeetingDay;
import org.candour.engine.AccessEngine;
import org.candour.engine.Engine;
import org.candour.engine.access.AccessProfile;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.assessment.ReviewRoles;
import org.candour.engine.meetings.BodyFile;
import org.candour.engine.meetings.BusinessAgenda;
import org.candour.engine.meetings.MeetingReader;
import org.candour.engine.participants.AccessRecord;
import org.candour.engine.participants.ReviewPanels;
import org.candour.engine.people.Directory;
import org.candour.engine.people.FormerAppointments;
import org.candour.engine.people.FormerNames;
import org.candour.engine.people.PeopleFile;
import org.candour.engine.people.PersonAccounts;
import org.candour.engine.retention.MeetingRecords;
import org.candour.engine.retention.RetentionStatus;
import org.candour.engine.validation.Authority;
import org.candour.engine.validation.Journal;
import org.candour.proof.ByteString;

/**
 * One transaction's view of a partnership, in the form that the engine needs. Each kind of row is
 * read only once.
 */
public final class PartnershipData {
  private final PartnershipId partnershipId;
  private final Store.Tx tx;
  private final FrameworkHistory history;
  private final WorkingCalendar calendar;
  private final Appointments appointments;
  private final PartnershipRepository.Newest newest;
  private final boolean hasAccountRequests;
  private final Map<List<Object>, AccessProfile> profiles = new HashMap<>();
  private final Map<LocalDate, Map<PersonId, Set<PersonId>>> coverByDay = new HashMap<>();
  private final CaseLoader cases;
  private final SavedTexts savedTexts = new SavedTexts();
  private final Function<StoredCalendar, WorkingCalendar> versions;
  private final Namesakes namesakes;
  private final Set<PersonId> reached;
  private final Map<PersonId, PersonRow> contactDetails;
  private final List<WebhookRow> callbacks;
  private final Directory directory;
  private final ContactRoster contacts;
  private final PersonAccounts accounts;
  private final ReferenceDataCache referenceDataCache;
  private Optional<Map<String, String>> names;

  /** Loads the data in force on the day of the given instant. */
  public PartnershipData(
      PartnershipId partnership, Store.Tx tx, ReferenceDataCache policies, Instant now) {
    this(partnership, tx, policies, policies.referenceData(partnership, tx, now).orElseThrow());
  }

  public PartnershipData(
      PartnershipId partnership,
      Store.Tx tx,
      ReferenceDataCache referenceDataCache,
      ReferenceData data) {
    this.partnershipId = partnership;
    this.tx = tx;
    this.referenceDataCache = referenceDataCache;
    this.history = data.history();
    this.calendar = withMeetings(data.calendar(), calendarsRead(history.versions().stream()));
    this.appointments = data.appointments();
    this.newest = data.newest();
    this.hasAccountRequests = data.hasAccountRequests();
    this.names = Optional.of(data.names());
    this.namesakes = data.namesakes();
    this.reached = data.reached();
    this.contactDetails = data.contactDetails();
    this.callbacks = data.webhooks();
    this.directory = data.directory();
    this.contacts = data.contacts();
    this.accounts = data.accounts();

    this.cases = new CaseLoader(partnershipId, tx, this, referenceDataCache);
    this.versions = version -> referenceDataCache.calendar(data.region(), version);
  }

  /** Returns a new view that includes this transaction's changes to people and organisations. */
  PartnershipData reloaded(Instant now) {
    return new PartnershipData(
        partnershipId, tx, referenceDataCache, referenceDataCache.uncached(partnershipId, tx, now));
  }

  /** Returns the texts that this transaction has saved. */
  public SavedTexts savedTexts() {
    return savedTexts;
  }

  public CaseLoader cases() {
    return cases;
  }

  /**
   * Returns a result that this node has just worked out from the same inputs, or else works it out.
   *
   * @param inputs the versions of all that it reads, apart from the policy, calendar and people
   */
  public <T> T recentResult(Object inputs, Instant now, Class<T> type, Supplier<T> work) {
    ResultCache.Key key = new ResultCache.Key(partnershipId, newest, inputs);
    return referenceDataCache.results().get(key, now, type, work);
  }

  Namesakes namesakes() {
    return namesakes;
  }

  PersonAccounts accounts() {
    return accounts;
  }

  /** Returns the named organisations. */
  public Directory directory() {
    return directory;
  }

  public ContactRoster contacts() {
    return contacts;
  }

  public FrameworkHistory history() {
    return history;
  }

  public WorkingCalendar calendar() {
    return calendar;
  }

  /** Returns the working calendar for a calendar version that may not be stored yet. */
  public WorkingCalendar calendar(StoredCalendar version) {
    return versions.apply(version).meeting(calendar.meetings());
  }

  /** Returns the working calendar for a dry run against another framework version. */
  public WorkingCalendar calendar(Framework tried) {
    return withMeetings(
        calendar, calendarsRead(Stream.concat(history.versions().stream(), Stream.of(tried))));
  }

  private static Set<String> calendarsRead(Stream<Framework> versions) {
    return versions
        .flatMap(framework -> framework.calendarsRead().stream())
        .collect(Collectors.toSet());
  }

  /** Adds meeting dates, loading them only for the bodies whose meetings a policy counts from. */
  private WorkingCalendar withMeetings(WorkingCalendar days, Set<String> bodies) {
    if (bodies.equals(days.meetings().keySet())) {
      return days;
    }
    Map<String, List<MeetingDay>> all = new HashMap<>();
    for (String body : bodies) {
      StoredJournal journal =
          referenceDataCache
              .sharedJournals()
              .load(partnershipId, JournalSubject.ofBody(body), Ids.ofBody(body), tx.journals());
      all.put(body, MeetingReader.deadlineDays(journal.entries()));
    }
    return days.meeting(all);
  }

  public Appointments appointments() {
    return appointments;
  }

  public Authority authorityAt(Instant moment) {
    return Authority.at(moment, history, appointments);
  }

  /** Returns a person's access profile, which every list of a page needs again. */
  AccessProfile accessProfile(PersonId person, Instant now) {
    return profiles.computeIfAbsent(
        List.of(person, now),
        key -> AccessEngine.accessProfile(history, appointments, person, now));
  }

  /** Returns whether the partnership is closed, and so read-only. */
  public boolean closed() {
    return newest.closed();
  }

  /** Returns whether any account had asked to be confirmed when this transaction began. */
  public boolean hasAccountRequests() {
    return hasAccountRequests;
  }

  /** A journal with the hash at the head of its chain. */
  public record StoredJournal(Journal entries, ByteString head) {
    public StoredJournal(List<JournalEntry> entries, ByteString head) {
      this(Journal.of(entries), head);
    }

    /** Returns the empty journal of a new subject. */
    public static StoredJournal empty() {
      return new StoredJournal(List.of(), ByteString.of(HashChain.start()));
    }

    StoredJournal plus(List<JournalEntry> more, ByteString newHead) {
      return new StoredJournal(entries.plus(more), newHead);
    }
  }

  public StoredJournal journal(JournalSubject subject, String id) {
    if (subject.kind() == JournalSubject.Kind.CASE) {
      return uncached(subject, id);
    }
    StoredJournal sealed =
        referenceDataCache.sharedJournals().load(partnershipId, subject, id, tx.journals());
    return sealed.entries().isEmpty() ? sealed : withPersonalValues(sealed, id);
  }

  public StoredJournal bodyJournal(String body) {
    return journal(JournalSubject.ofBody(body), Ids.ofBody(body));
  }

  /** Returns the partnership's own journal. */
  public StoredJournal ownJournal() {
    return journal(
        JournalSubject.ofPartnership(partnershipId.value()), Ids.ofPartnership(partnershipId));
  }

  /** Returns a body's or the partnership's entries as if every personal value had been erased. */
  public Journal withoutPersonalValues(JournalSubject subject, String id) {
    return referenceDataCache
        .sharedJournals()
        .load(partnershipId, subject, id, tx.journals())
        .entries()
        .derive(
            Journal.class,
            stored -> Journal.of(JournalReader.withPersonalValues(stored, List.of())));
  }

  private StoredJournal uncached(JournalSubject subject, String id) {
    List<StoredEntry> stored = tx.journals().of(partnershipId, id);
    if (stored.isEmpty()) {
      return StoredJournal.empty();
    }
    List<StoredValue> values = tx.journals().values(partnershipId, id);
    ByteString head = stored.get(stored.size() - 1).hash();
    return new StoredJournal(JournalReader.read(subject, stored, values), head);
  }

  private StoredJournal withPersonalValues(StoredJournal sealed, String id) {
    return new StoredJournal(
        JournalReader.withPersonalValues(sealed.entries(), tx.journals().values(partnershipId, id)),
        sealed.head());
  }

  /** Returns the engine's input for the partnership's people. */
  public PeopleFile peopleFile(JournalSubject subject, StoredJournal journal, boolean founding) {
    return new PeopleFile(subject, journal.entries(), history, calendar, founding, false);
  }

  public CaseFile asCaseFile(String caseId, StoredJournal journal) {
    return asCaseFile(caseId, journal.entries());
  }

  public CaseFile asCaseFile(String caseId, List<JournalEntry> entries) {
    return new CaseFile(JournalSubject.ofCase(caseId), entries, history, calendar, appointments);
  }

  /**
   * Removes the values that these events erase from the database and from this node's memory.
   *
   * @param journal the entries as they were before the erasure
   */
  public void eraseValues(
      String subject, List<JournalEntry> journal, List<JournalEvent> events, Instant now) {
    new PersonalValueEraser(partnershipId, tx)
        .remove(subject, journal, events, this::isUnderHold, now);
    cases.erased(subject);
  }

  /** Whether draft minutes belong to a meeting that is under a legal hold. */
  public boolean isUnderHold(MinutesTextRow minutes) {
    return RetentionStatus.hold(
            MeetingRecords.in(bodyJournal(minutes.body()).entries())
                .getOrDefault(minutes.meeting(), List.of()))
        .isPresent();
  }

  /** Returns an id for a case that is opened now. */
  public String newCaseId(Instant now) {
    return referenceDataCache.newCaseId(now);
  }

  /** Finds a case by its exact reference or by a loosely typed form of it. */
  public Optional<CaseRow> caseOf(String reference) {
    return tx.cases()
        .byReference(partnershipId, reference)
        .or(() -> tx.cases().byReference(partnershipId, normaliseReference(reference)));
  }

  /** Normalises a typed reference, or a prefix of one, to its stored form. */
  public String normaliseReference(String typed) {
    return references().normalise(typed);
  }

  /** Returns whether the input can only be a case reference. */
  public boolean isReference(String typed) {
    return references().isReference(typed);
  }

  private CaseReferenceNormaliser references() {
    return new CaseReferenceNormaliser(
        Stream.concat(
                history.versions().stream().map(f -> referencePrefix(partnershipId, f)),
                Stream.of(partnershipId.value().toUpperCase(Locale.ROOT)))
            .distinct()
            .toList());
  }

  /** Like {@link #caseOf}, with the open tasks that a person has set for themselves in it. */
  public Optional<NoteRepository.CaseWithTasks> caseWithOwnTasks(
      String reference, PersonId person) {
    NoteRepository notes = tx.repository(NoteRepository.class);
    return notes
        .withCase(partnershipId, reference, person)
        .or(() -> notes.withCase(partnershipId, normaliseReference(reference), person));
  }

  /** Returns the prefix of new case references. */
  public static String referencePrefix(PartnershipId partnership, Framework framework) {
    return framework
        .localTerms()
        .getOrDefault("case reference", partnership.value().toUpperCase(Locale.ROOT));
  }

  /**
   * Returns a body's journal with summaries of the cases on its agenda. Only the cases of the given
   * meeting are loaded.
   */
  public BodyFile bodyFile(
      String body, StoredJournal journal, Optional<String> meeting, Instant now) {
    Map<String, BodyFile.CaseSummary> cases = new HashMap<>();
    for (JournalEntry entry : journal.entries()) {
      if (entry.event() instanceof ItemListed listed
          && meeting.map(listed.meeting()::equals).orElse(false)) {
        cases.computeIfAbsent(listed.caseId(), id -> summary(id, now));
      }
    }
    if (meeting.isPresent()
        && journal.entries().stream()
            .anyMatch(
                entry ->
                    entry.event() instanceof BusinessEvent.ItemRaised raised
                        && raised.caseId().isPresent())) {
      new BusinessAgenda(body, journal.entries(), history)
          .at(meeting.get()).stream()
              .flatMap(item -> item.caseId().stream())
              .forEach(caseId -> cases.computeIfAbsent(caseId, id -> summary(id, now)));
    }
    return new BodyFile(body, journal.entries(), history, calendar, appointments, cases);
  }

  public BodyFile.CaseSummary summary(String caseId, Instant now) {
    LoadedCase file = cases.load(caseId, now);
    return summary(file, file.caseFile(), file.assessment());
  }

  /**
   * Returns a meeting's file as it was known at a moment, without later entries or appointments.
   *
   * @param policy the versions that had been published by then
   */
  public BodyFile bodyFileAt(
      String body, String meeting, Instant moment, FrameworkHistory policy, Instant now) {
    Journal entries = bodyJournal(body).entries().asOf(moment);
    Appointments held = moment.isBefore(now) ? appointmentsAt(moment, policy) : appointments;
    boolean sameRules = held.equals(appointments) && policy.newest() == history.newest();
    Map<String, BodyFile.CaseSummary> listed = new HashMap<>();
    entries
        .active(ItemListed.class)
        .filter(item -> item.meeting().equals(meeting))
        .map(ItemListed::caseId)
        .distinct()
        .forEach(
            id -> {
              LoadedCase file = cases.load(id, now);
              CaseFile today = file.caseFile();
              Journal known = today.journal().asOf(moment);
              CaseFile then = new CaseFile(today.subject(), known, policy, calendar, held);
              listed.put(
                  id,
                  known.isEmpty() || (sameRules && known.size() == today.journal().size())
                      ? summary(file, today, file.assessment())
                      : summary(file, then, Engine.assess(then, moment, moment)));
            });
    return new BodyFile(body, entries, policy, calendar, held, listed, moment);
  }

  private Appointments appointmentsAt(Instant moment, FrameworkHistory policy) {
    Journal people =
        withoutPersonalValues(
            JournalSubject.ofPartnership(partnershipId.value()), Ids.ofPartnership(partnershipId));
    return FormerAppointments.mayExist(people, moment)
        ? new Appointments(Mergers.appointments(policy, FormerAppointments.at(moment, people)))
        : appointments;
  }

  /** Summarises a case as it stood in one assessment. */
  private static BodyFile.CaseSummary summary(
      LoadedCase file, CaseFile assessed, Assessment assessment) {
    return new BodyFile.CaseSummary(
        assessment.facts(),
        assessment.reviews().stream().collect(Collectors.toMap(r -> r.review(), r -> r.version())),
        assessment.reviews().stream()
            .collect(Collectors.toMap(r -> r.review(), r -> r.type().id())),
        at -> AccessRecord.of(assessed.journal().asOf(at)).excluded().keySet(),
        person -> AccessEngine.mustDeclare(assessed, assessment, person),
        (item, starts, knownAt) -> leftAgenda(file, item, starts, knownAt),
        (item, starts) ->
            assessment
                .review(item.review())
                .map(
                    review ->
                        Stream.concat(
                                new ReviewRoles(assessed, review)
                                    .invitedTo(item.step(), starts).stream(),
                                new ReviewPanels(assessed, review)
                                    .guestsOf(item.sitting().body(), starts).stream())
                            .toList())
                .orElse(List.of()));
  }

  /** Assesses the case again only if a later entry could have changed the answer. */
  private static boolean leftAgenda(
      LoadedCase file, ItemListed item, EventTime starts, Instant knownAt) {
    Journal today = file.caseFile().journal();
    Journal then = today.asOf(knownAt);
    if (then.isEmpty()) {
      return false;
    }
    boolean left = file.assessment().leftAgenda(item.review(), item.item(), starts, today);
    boolean mayDiffer =
        today.subList(then.size(), today.size()).stream()
            .anyMatch(later -> left || later.event() instanceof CorrectionEvent);
    return mayDiffer
        ? Engine.assess(file.caseFile(), knownAt, knownAt)
            .leftAgenda(item.review(), item.item(), starts, then)
        : left;
  }

  /** Returns the people who have an email address. */
  public Set<PersonId> reachablePeople() {
    return reached;
  }

  /** Returns the registered webhooks. */
  public List<WebhookRow> webhooks() {
    return callbacks;
  }

  /** Returns a person's time away, with or without cover, if it includes a day. */
  public Optional<AwayPeriod> away(PersonId person, LocalDate day) {
    return Optional.ofNullable(contactDetails.get(person))
        .flatMap(PersonRow::away)
        .filter(period -> period.isActiveOn(day));
  }

  /** Returns the cover arranged for a person on a day. Someone with none may still be away. */
  public Optional<CoverPeriod> cover(PersonId person, LocalDate day) {
    return away(person, day).flatMap(AwayPeriod::cover);
  }

  public Optional<String> telephone(PersonId person) {
    return Optional.ofNullable(contactDetails.get(person)).flatMap(PersonRow::telephone);
  }

  /** Returns the people for whom the given person covers on a day. */
  public Set<PersonId> coveredBy(PersonId person, LocalDate day) {
    return coverByDay.computeIfAbsent(day, this::coveredOn).getOrDefault(person, Set.of());
  }

  private Map<PersonId, Set<PersonId>> coveredOn(LocalDate day) {
    return contactDetails.keySet().stream()
        .filter(absent -> cover(absent, day).isPresent())
        .collect(
            Collectors.groupingBy(
                absent -> cover(absent, day).orElseThrow().by(), Collectors.toUnmodifiableSet()));
  }

  /** Clears the cached names after a name has been written. */
  public void invalidateNames() {
    names = Optional.empty();
  }

  public Map<String, String> names() {
    if (names.isEmpty()) {
      names = Optional.of(ReferenceDataCache.names(partnershipId, tx));
    }
    return names.get();
  }

  /**
   * Like {@link #names}, as they were at a moment, for a paper that was signed, sent or confirmed
   * then. An erased name stays erased.
   */
  public Map<String, String> namesAt(Instant moment) {
    JournalSubject subject = JournalSubject.ofPartnership(partnershipId.value());
    String id = Ids.ofPartnership(partnershipId);
    StoredJournal sealed =
        referenceDataCache.sharedJournals().load(partnershipId, subject, id, tx.journals());
    if (!FormerNames.mayExist(sealed.entries(), moment)) {
      return names();
    }
    Map<String, String> then = new HashMap<>(names());
    FormerNames.at(moment, withPersonalValues(sealed, id).entries())
        .forEach((person, name) -> then.replace(person.value(), name));
    return Map.copyOf(then);
  }

  /** Returns the name, or the id of someone who has none, such as the operator. */
  public String nameOf(PersonId person) {
    return PersonNames.nameOf(names(), person);
  }
}
