package org.candour.application.request;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.journal.JournalReader;
import org.candour.application.journal.JournalWriter;
import org.candour.application.journal.PersonalValueEraser;
import org.candour.application.store.CaseRow;
import org.candour.application.store.PersonRow;
import org.candour.application.store.Store;
import org.candour.application.store.StoredCalendar;
import org.candour.application.store.StoredEntry;
import org.candour.application.store.StoredValue;
import org.candour.application.store.webhooks.WebhookRow;
import org.candour.domain.body.appointment.Appointments;
import org.candour.domain.body.appointment.CoverPeriod;
import org.candour.domain.framework.Framework;
import org.candour.domain.framework.FrameworkHistory;
import org.candour.domain.journal.AgendaEvent.ItemListed;
import org.candour.domain.journal.BusinessEvent;
import org.candour.domain.journal.HashChain;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.JournalSubject;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.LondonTime;
import org.candour.domain.time.WorkingCalendar;
import org.candour.engine.Engine;
import org.candour.engine.access.AccessDecision;
import org.candour.engine.access.AccessProfile;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.meetings.BodyFile;
import org.candour.engine.meetings.BusinessAgenda;
import org.candour.engine.people.Directory;
import org.candour.engine.people.PeopleFile;
import org.candour.engine.people.PersonAccounts;
import org.candour.proof.ByteString;

/**
 * One transaction's view of a partnership, in the form that the engine needs. Each kind of row is
 * read only once.
 */
public final class PartnershipData {
  private final PartnershipId p;
  private final Store.Tx tx;
  private final FrameworkHistory history;
  private final WorkingCalendar calendar;
  private final Appointments appointments;
  private final boolean closed;
  private final boolean hasAccountRequests;
  private final Map<String, Loaded> cases = new HashMap<>();
  private final Map<List<Object>, AccessProfile> profiles = new HashMap<>();
  private final Map<LocalDate, Map<PersonId, Set<PersonId>>> coverByDay = new HashMap<>();
  private final Set<String> created = new HashSet<>();
  private final Set<String> written = new HashSet<>();
  private final CaseJournalCache cache;
  private final AssessmentCache assessments;
  private final Function<StoredCalendar, WorkingCalendar> versions;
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
      PartnershipId partnership, Store.Tx tx, ReferenceDataCache policies, java.time.Instant now) {
    this(partnership, tx, policies, policies.referenceData(partnership, tx, now).orElseThrow());
  }

  public PartnershipData(
      PartnershipId partnership,
      Store.Tx tx,
      ReferenceDataCache referenceDataCache,
      ReferenceData data) {
    this.p = partnership;
    this.tx = tx;
    this.history = data.history();
    this.calendar = withMeetings(data.calendar(), calendarsRead(history.versions().stream()));
    this.appointments = data.appointments();
    this.closed = data.newest().closed();
    this.hasAccountRequests = data.hasAccountRequests();
    this.names = Optional.of(data.names());
    this.reached = data.reached();
    this.contactDetails = data.reaches();
    this.callbacks = data.webhooks();
    this.directory = data.directory();
    this.contacts = data.contacts();
    this.accounts = data.accounts();
    this.referenceDataCache = referenceDataCache;
    this.cache = referenceDataCache.recentJournals();
    this.assessments = cache.assessments();
    this.versions = version -> referenceDataCache.calendar(data.region(), version);
  }

  /** Returns a new view that includes this transaction's changes to people and organisations. */
  PartnershipData reloaded(java.time.Instant now) {
    return new PartnershipData(p, tx, referenceDataCache, referenceDataCache.uncached(p, tx, now));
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
    Map<String, List<LocalDate>> all = new HashMap<>();
    Map<String, List<java.time.Instant>> calendars = tx.meetings().calendar(p);
    bodies.forEach(
        body ->
            all.put(
                body,
                calendars.getOrDefault(body, List.of()).stream().map(LondonTime::dayOf).toList()));
    return days.meeting(all);
  }

  public Appointments appointments() {
    return appointments;
  }

  /** Returns a person's access profile, which every list of a page needs again. */
  AccessProfile accessProfile(PersonId person, java.time.Instant now) {
    return profiles.computeIfAbsent(
        List.of(person, now), key -> Engine.accessProfile(history, appointments, person, now));
  }

  /** Returns whether the partnership is closed, and so read-only. */
  public boolean closed() {
    return closed;
  }

  /** Returns whether any account had asked to be confirmed when this transaction began. */
  public boolean hasAccountRequests() {
    return hasAccountRequests;
  }

  /** A journal with the hash at the head of its chain. */
  public record Journal(List<JournalEntry> entries, ByteString head) {
    /** Returns the empty journal of a new subject. */
    public static Journal empty() {
      return new Journal(List.of(), ByteString.of(HashChain.start()));
    }

    Journal plus(List<JournalEntry> more, ByteString newHead) {
      return new Journal(Stream.concat(entries.stream(), more.stream()).toList(), newHead);
    }
  }

  public Journal journal(JournalSubject subject, String id) {
    if (subject.kind() == JournalSubject.Kind.CASE) {
      return uncached(subject, id);
    }
    Journal sealed = referenceDataCache.sharedJournals().load(p, subject, id, tx.journals());
    return sealed.entries().isEmpty() ? sealed : withPersonalValues(sealed, id);
  }

  /** Returns a body's or the partnership's entries as if every personal value had been erased. */
  public List<JournalEntry> withoutPersonalValues(JournalSubject subject, String id) {
    return JournalReader.withPersonalValues(
        referenceDataCache.sharedJournals().load(p, subject, id, tx.journals()).entries(),
        List.of());
  }

  private Journal uncached(JournalSubject subject, String id) {
    List<StoredEntry> stored = tx.journals().of(p, id);
    if (stored.isEmpty()) {
      return Journal.empty();
    }
    List<StoredValue> values = tx.journals().values(p, id);
    ByteString head = stored.get(stored.size() - 1).hash();
    return new Journal(JournalReader.read(subject, stored, values), head);
  }

  private Journal withPersonalValues(Journal sealed, String id) {
    return new Journal(
        JournalReader.withPersonalValues(sealed.entries(), tx.journals().values(p, id)),
        sealed.head());
  }

  /** Returns the engine's input for the partnership's people. */
  public PeopleFile peopleFile(JournalSubject subject, Journal journal, boolean founding) {
    return new PeopleFile(subject, journal.entries(), history, calendar, founding);
  }

  public CaseFile asCaseFile(String caseId, Journal journal) {
    return asCaseFile(caseId, journal.entries());
  }

  public CaseFile asCaseFile(String caseId, List<JournalEntry> entries) {
    return new CaseFile(JournalSubject.ofCase(caseId), entries, history, calendar, appointments);
  }

  /**
   * The cases of these rows, loaded in batches as the list is iterated. Iterate once, inside this
   * transaction, and keep only what is derived from each case.
   */
  public List<StoredCase> storedCases(List<CaseRow> rows) {
    return new BatchedCases(rows, ids -> tx.journals().valueSizes(p, ids), this::loadBatch);
  }

  /**
   * The same for the cases on a page, which are taken from the shared caches and added to them
   * while they have room. Work on all of a partnership's cases would fill them.
   */
  public List<StoredCase> listedCases(List<CaseRow> rows) {
    return written.isEmpty() && rows.size() <= BatchedCases.MAX_CASES
        ? new BatchedCases(rows, ids -> tx.journals().valueSizes(p, ids), this::loadCachedBatch)
        : storedCases(rows);
  }

  private List<StoredCase> loadBatch(List<CaseRow> rows) {
    Map<String, List<StoredEntry>> entries =
        tx.journals().ofAll(p, rows.stream().map(CaseRow::id).toList()).stream()
            .collect(Collectors.groupingBy(StoredEntry::subject));
    Map<String, List<StoredValue>> values = valuesOf(rows);
    List<StoredCase> batch = new ArrayList<>();
    for (CaseRow row : rows) {
      List<JournalEntry> journal =
          JournalReader.read(
              JournalSubject.ofCase(row.id()),
              entries.getOrDefault(row.id(), List.of()),
              values.getOrDefault(row.id(), List.of()));
      batch.add(new StoredCase(row.reference(), asCaseFile(row.id(), journal)));
    }
    return batch;
  }

  private List<StoredCase> loadCachedBatch(List<CaseRow> rows) {
    Map<String, Journal> journals = cache.loadAll(p, rows, tx.journals());
    Map<String, List<StoredValue>> valuesByCase = valuesOf(rows);
    List<StoredCase> batch = new ArrayList<>();
    for (CaseRow row : rows) {
      Journal sealed = journals.getOrDefault(row.id(), Journal.empty());
      List<StoredValue> values = valuesByCase.getOrDefault(row.id(), List.of());
      AssessedCase shared =
          assessments.getListed(
              new JournalKey(p, row.id()),
              inputs(sealed.head(), values),
              () -> JournalReader.withPersonalValues(sealed.entries(), values));
      batch.add(StoredCase.cached(row.reference(), shared));
    }
    return batch;
  }

  private Map<String, List<StoredValue>> valuesOf(List<CaseRow> rows) {
    return tx.journals().valuesOfAll(p, rows.stream().map(CaseRow::id).toList()).stream()
        .collect(Collectors.groupingBy(StoredValue::subject));
  }

  private CaseInputs inputs(ByteString head, List<StoredValue> values) {
    return new CaseInputs(head, values, history, calendar, appointments);
  }

  /** Finds a case by its exact reference or by a loosely typed form of it. */
  public Optional<CaseRow> caseOf(String reference) {
    return tx.cases()
        .byReference(p, reference)
        .or(() -> tx.cases().byReference(p, normaliseReference(reference)));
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
                history.versions().stream().map(f -> referencePrefix(p, f)),
                Stream.of(p.value().toUpperCase(Locale.ROOT)))
            .distinct()
            .toList());
  }

  /** Returns the prefix of new case references. */
  public static String referencePrefix(PartnershipId partnership, Framework framework) {
    return framework
        .words()
        .getOrDefault("case reference", partnership.value().toUpperCase(Locale.ROOT));
  }

  /** A case as loaded in this transaction. */
  public static final class Loaded {
    private final AssessedCase shared;
    private final Assessment assessment;

    private Loaded(AssessedCase shared, java.time.Instant now) {
      this.shared = shared;
      this.assessment = shared.at(now);
    }

    public Journal journal() {
      return new Journal(caseFile().journal(), shared.inputs().head());
    }

    public CaseFile caseFile() {
      return shared.caseFile();
    }

    public Assessment assessment() {
      return assessment;
    }

    AccessDecision accessOf(PersonId person) {
      return shared.forReader(
          person,
          AccessDecision.class,
          assessment.about(),
          () -> Engine.checkAccess(caseFile(), assessment, person));
    }
  }

  /** Loads a case, caching it until it is written to. */
  public Loaded caseFile(String caseId, java.time.Instant now) {
    return cases.computeIfAbsent(caseId, id -> loaded(id, cache.load(p, id, tx.journals()), now));
  }

  /** Loads a case from its row, which is faster if the journal is in the shared cache. */
  public Loaded caseFile(CaseRow row, java.time.Instant now) {
    return written.contains(row.id())
        ? caseFile(row.id(), now)
        : cases.computeIfAbsent(row.id(), id -> loaded(id, cache.load(p, row, tx.journals()), now));
  }

  private Loaded loaded(String id, Journal sealed, java.time.Instant now) {
    List<StoredValue> values = tx.journals().values(p, id);
    AssessedCase shared =
        assessments.get(
            new JournalKey(p, id),
            inputs(sealed.head(), values),
            () -> JournalReader.withPersonalValues(sealed.entries(), values));
    return new Loaded(shared, now);
  }

  /**
   * Returns the assessment already calculated for exactly this journal in this transaction, if any.
   */
  public Optional<Assessment> cachedAssessment(String caseId, Journal journal) {
    return Optional.ofNullable(cases.get(caseId))
        .filter(loaded -> loaded.journal().head().equals(journal.head()))
        .map(Loaded::assessment);
  }

  /** Marks a case as created in this transaction, so that only its own rows can refer to it. */
  public void markCreated(String caseId) {
    created.add(caseId);
  }

  public boolean isNew(String caseId) {
    return created.contains(caseId);
  }

  /**
   * Adds newly appended entries to the caches, in the form in which the next request will read
   * them.
   *
   * @return the case with those entries; empty if this transaction had not loaded it
   */
  public Optional<Loaded> appended(
      String caseId, JournalWriter.Appended stored, java.time.Instant now) {
    JournalKey key = new JournalKey(p, caseId);
    Loaded before = cases.get(caseId);
    markChanged(caseId);
    List<JournalEntry> sealed =
        JournalReader.withCommitments(JournalSubject.ofCase(caseId), stored.entries());
    cache.appended(key, stored.previous(), sealed, stored.head());
    if (before == null || !before.journal().head().equals(stored.previous())) {
      return Optional.empty();
    }
    List<StoredValue> values = new ArrayList<>(before.shared.inputs().values());
    values.addAll(stored.values());
    // a new entry may repeat the commitment to an earlier value
    Journal journal =
        before.journal().plus(JournalReader.withPersonalValues(sealed, values), stored.head());
    Loaded after =
        new Loaded(assessments.get(key, inputs(stored.head(), values), journal::entries), now);
    cases.put(caseId, after);
    return Optional.of(after);
  }

  /**
   * Removes the values that these events erase from the database and from this node's memory. All
   * the partnership's cases are evicted, since they also refer to its people and organisations.
   *
   * @param journal the entries as they were before the erasure
   */
  public void eraseValues(
      String subject,
      List<JournalEntry> journal,
      List<JournalEvent> events,
      java.time.Instant now) {
    new PersonalValueEraser(p, tx).remove(subject, journal, events, now);
    markChanged(subject);
    assessments.evict(p);
  }

  /** Marks a case as written to, which evicts it from this transaction's cache. */
  public void markChanged(String caseId) {
    written.add(caseId);
    cases.remove(caseId);
  }

  /**
   * Returns a body's journal with summaries of the cases on its agenda. Only the cases of the given
   * meeting are loaded.
   */
  public BodyFile bodyFile(
      String body, Journal journal, Optional<String> meeting, java.time.Instant now) {
    Map<String, BodyFile.CaseSummary> cases = new HashMap<>();
    for (JournalEntry entry : journal.entries()) {
      if (entry.what() instanceof ItemListed listed
          && meeting.map(listed.meeting()::equals).orElse(false)) {
        cases.computeIfAbsent(listed.caseId(), id -> summary(id, now));
      }
    }
    if (meeting.isPresent()
        && journal.entries().stream()
            .anyMatch(
                entry ->
                    entry.what() instanceof BusinessEvent.ItemRaised raised
                        && raised.caseId().isPresent())) {
      new BusinessAgenda(body, journal.entries(), history)
          .at(meeting.get()).stream()
              .flatMap(item -> item.caseId().stream())
              .forEach(caseId -> cases.computeIfAbsent(caseId, id -> summary(id, now)));
    }
    return new BodyFile(body, journal.entries(), history, calendar, appointments, cases);
  }

  public BodyFile.CaseSummary summary(String caseId, java.time.Instant now) {
    Loaded file = caseFile(caseId, now);
    Assessment assessment = file.assessment();
    return new BodyFile.CaseSummary(
        assessment.facts(),
        assessment.reviews().stream().collect(Collectors.toMap(r -> r.review(), r -> r.version())),
        assessment.reviews().stream()
            .collect(Collectors.toMap(r -> r.review(), r -> r.type().id())),
        Engine.access(file.caseFile()).excluded().keySet());
  }

  /** Returns the people who have an email address. */
  public Set<PersonId> reachablePeople() {
    return reached;
  }

  /** Returns the registered webhooks. */
  public List<WebhookRow> webhooks() {
    return callbacks;
  }

  /** Returns the cover arranged for a person on a day. */
  public Optional<CoverPeriod> cover(PersonId person, LocalDate day) {
    return Optional.ofNullable(contactDetails.get(person))
        .flatMap(PersonRow::cover)
        .filter(coverPeriod -> coverPeriod.isActiveOn(day));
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
      names = Optional.of(ReferenceDataCache.names(p, tx));
    }
    return names.get();
  }
}
