package org.candour.application.common.request;

import jakarta.inject.Inject;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.common.cdi.SingletonBean;
import org.candour.application.common.command.StoredNames;
import org.candour.application.common.journal.AppointmentRowMapper;
import org.candour.application.common.journal.JournalReader;
import org.candour.application.common.policytext.PolicyTextService;
import org.candour.application.common.store.Ids;
import org.candour.application.common.store.PartnershipRepository;
import org.candour.application.common.store.PersonRow;
import org.candour.application.common.store.Store;
import org.candour.application.common.store.StoredCalendar;
import org.candour.application.common.store.StoredEntry;
import org.candour.application.common.store.webhooks.WebhookRepository;
import org.candour.domain.body.appointment.Appointment;
import org.candour.domain.body.appointment.Appointments;
import org.candour.domain.framework.Framework;
import org.candour.domain.framework.FrameworkHistory;
import org.candour.domain.framework.Mergers;
import org.candour.domain.journal.InvitationEvent.AccountConfirmationRequested;
import org.candour.domain.journal.JournalSubject;
import org.candour.domain.journal.OrganisationEvent;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.LondonTime;
import org.candour.domain.time.WorkingCalendar;
import org.candour.engine.PeopleEngine;
import org.candour.engine.people.AppointmentStatus;
import org.candour.engine.people.Directory;
import org.candour.engine.people.InvitedPerson;
import org.candour.engine.people.PersonAccounts;

/**
 * Caches each partnership's frameworks, calendars, people and appointments. Each published text is
 * parsed only once, when its partnership is first used.
 */
@SingletonBean
public class ReferenceDataCache {

  private final Map<CalendarKey, WorkingCalendar> calendars = new ConcurrentHashMap<>();
  private final Map<PartnershipId, ReferenceData> lastRead = new ConcurrentHashMap<>();
  private final Set<PartnershipId> withCases = ConcurrentHashMap.newKeySet();
  private final CaseJournalCache caseJournals = new CaseJournalCache();
  private final AssessmentCache assessments = new AssessmentCache();
  private final SharedJournalCache sharedJournals = new SharedJournalCache();
  private final IdentifierCache identifiers = new IdentifierCache();
  private final ResultCache results = new ResultCache();
  private final PolicyTextService texts;
  private final UnaryOperator<Instant> listedAt;

  private final PublishedFrameworks frameworks;

  @Inject
  public ReferenceDataCache(PolicyTextService texts) {
    this(texts, UnaryOperator.identity());
  }

  /**
   * Creates one for a writer that opens cases out of their order in time, as the demo's does.
   *
   * @param listedAt gives the time in the id of a case that is opened at a time. Lists are in order
   *     of id, and no entry takes its time from one
   */
  public ReferenceDataCache(PolicyTextService texts, UnaryOperator<Instant> listedAt) {
    this.listedAt = listedAt;

    this.texts = texts;
    this.frameworks = new PublishedFrameworks(texts);
  }

  /**
   * Returns the reference data, reloading only what has changed. Empty if no framework is
   * published, as for an unknown partnership.
   *
   * <p>Call this before the transaction writes anything, so that data that may be rolled back is
   * never cached.
   */
  Optional<ReferenceData> referenceData(PartnershipId partnership, Store.Tx tx, Instant now) {
    return tx.partnerships()
        .newest(partnership)
        .map(newest -> referenceData(partnership, newest, tx, now));
  }

  private ReferenceData referenceData(
      PartnershipId partnership, PartnershipRepository.Newest newest, Store.Tx tx, Instant now) {
    ReferenceData cached = lastRead.get(partnership);
    if (cached != null
        && cached.newest().equals(newest)
        && knowsGoLive(partnership, cached.history(), now)
        && cached.region().equals(region(cached.history(), now))) {
      return cached;
    }
    ReferenceData read = load(partnership, newest, tx, now);
    lastRead.put(partnership, read);
    return read;
  }

  /** Loads the reference data without caching it, for a transaction that has just changed it. */
  ReferenceData uncached(PartnershipId partnership, Store.Tx tx, Instant now) {
    return load(partnership, tx.partnerships().newest(partnership).orElseThrow(), tx, now);
  }

  private ReferenceData load(
      PartnershipId partnership, PartnershipRepository.Newest newest, Store.Tx tx, Instant now) {
    ReferenceData cached = lastRead.get(partnership);
    Set<Integer> withdrawn = tx.partnerships().withdrawn(partnership);
    FrameworkHistory history =
        cached != null
                && cached.newest().framework() == newest.framework()
                && cached.history().withdrawn().size() == withdrawn.size()
                && knowsGoLive(partnership, cached.history(), now)
            ? cached.history()
            : history(partnership, withdrawn, tx, now);
    List<PersonRow> everyone = tx.appointments().people(partnership);
    List<PersonRow> people = withoutInvitees(everyone);
    List<Appointment> held =
        tx.appointments().all(partnership).stream().map(AppointmentRowMapper::appointment).toList();
    List<Appointment> reserved =
        people.size() < everyone.size() ? reservedAppointments(partnership, tx) : List.of();
    List<Appointment> withReserved = Stream.concat(held.stream(), reserved.stream()).toList();
    List<StoredEntry> journal = tx.journals().of(partnership, Ids.ofPartnership(partnership));
    Directory directory = directory(partnership, journal, tx);
    return new ReferenceData(
        newest,
        history.withOrganisations(directory.asAgencies()),
        region(history, now),
        calendar(partnership, region(history, now), tx),
        new Appointments(Mergers.appointments(history, held), reserved),
        names(people),
        Namesakes.among(names(people)),
        people.stream()
            .filter(personRow -> personRow.address().isPresent())
            .map(PersonRow::person)
            .collect(Collectors.toUnmodifiableSet()),
        people.stream()
            .filter(personRow -> personRow.away().isPresent() || personRow.telephone().isPresent())
            .collect(Collectors.toUnmodifiableMap(PersonRow::person, personRow -> personRow)),
        tx.repository(WebhookRepository.class).all(partnership),
        directory,
        ContactRoster.of(everyone, Mergers.appointments(history, withReserved)),
        accounts(people),
        !ofKind(journal, AccountConfirmationRequested.class).isEmpty());
  }

  /** An appointment has no row until its invitee accepts, so these come from the journal. */
  private List<Appointment> reservedAppointments(PartnershipId partnership, Store.Tx tx) {
    PartnershipData.StoredJournal sealed =
        sharedJournals.load(
            partnership,
            JournalSubject.ofPartnership(partnership.value()),
            Ids.ofPartnership(partnership),
            tx.journals());
    return PeopleEngine.roster(
            JournalReader.withPersonalValues(sealed.entries(), List.of()), Instant.MAX)
        .held()
        .stream()
        .filter(status -> status.awaitsAcceptance() && !status.withdrawn())
        .map(AppointmentStatus::appointment)
        .toList();
  }

  private static PersonAccounts accounts(List<PersonRow> people) {
    return new PersonAccounts(
        people.stream()
            .filter(row -> row.account().isPresent())
            .collect(Collectors.toMap(PersonRow::person, row -> row.account().orElseThrow())));
  }

  /** Returns the person whom an account belonged to at the last read, which may be out of date. */
  Optional<PersonId> lastKnownPerson(PartnershipId partnership, PersonId account) {
    return Optional.ofNullable(lastRead.get(partnership))
        .flatMap(
            data ->
                Optional.of(data.accounts().personOf(account))
                    .filter(person -> data.names().containsKey(person.value())));
  }

  /** Whether this node has read the partnership, and so knows without a query that it exists. */
  public boolean knows(PartnershipId partnership) {
    return lastRead.containsKey(partnership);
  }

  private static List<StoredEntry> ofKind(List<StoredEntry> journal, Class<?> event) {
    String kind = StoredNames.of(event);
    return journal.stream().filter(entry -> entry.kind().equals(kind)).toList();
  }

  private static Directory directory(
      PartnershipId partnership, List<StoredEntry> all, Store.Tx tx) {
    String journal = Ids.ofPartnership(partnership);
    List<StoredEntry> entries = ofKind(all, OrganisationEvent.OrganisationRecorded.class);
    return Directory.in(
        JournalReader.read(
            JournalSubject.ofPartnership(partnership.value()),
            entries,
            entries.isEmpty() ? List.of() : tx.journals().values(partnership, journal)));
  }

  /** Until a partnership has a case, each version that takes effect is its go-live version. */
  private boolean knowsGoLive(PartnershipId partnership, FrameworkHistory history, Instant now) {
    return withCases.contains(partnership)
        || history
            .goLive()
            .flatMap(history::on)
            .map(Framework::version)
            .equals(history.on(LondonTime.dayOf(now)).map(Framework::version));
  }

  private FrameworkHistory history(
      PartnershipId partnership, Set<Integer> withdrawn, Store.Tx tx, Instant now) {
    Optional<Instant> firstCase = tx.cases().firstRecorded(partnership);
    firstCase.ifPresent(recorded -> withCases.add(partnership));
    Map<Boolean, List<Framework>> all =
        tx.partnerships().frameworks(partnership).stream()
            .map(stored -> frameworks.of(partnership, stored))
            .collect(
                Collectors.partitioningBy(framework -> withdrawn.contains(framework.version())));
    return new FrameworkHistory(
        all.getOrDefault(false, List.of()),
        tx.partnerships().agencyWideAccessUntil(partnership),
        all.getOrDefault(true, List.of()),
        Optional.of(LondonTime.dayOf(firstCase.orElse(now))));
  }

  /** Returns the parser for published texts and drafts. */
  public PolicyTextService texts() {
    return texts;
  }

  String newCaseId(Instant now) {
    return Ids.next(listedAt.apply(now));
  }

  SharedJournalCache sharedJournals() {
    return sharedJournals;
  }

  IdentifierCache identifiers() {
    return identifiers;
  }

  ResultCache results() {
    return results;
  }

  CaseJournalCache caseJournals() {
    return caseJournals;
  }

  public AssessmentCache assessments() {
    return assessments;
  }

  /** Returns the names of everyone known to the partnership, by person id. */
  static Map<String, String> names(PartnershipId partnership, Store.Tx tx) {
    return names(withoutInvitees(tx.appointments().people(partnership)));
  }

  /** Excludes pending invitees, who have no roles and cannot be selected anywhere. */
  private static List<PersonRow> withoutInvitees(List<PersonRow> everyone) {
    return everyone.stream()
        .filter(personRow -> !InvitedPerson.isProvisional(personRow.person()))
        .toList();
  }

  private static Map<String, String> names(List<PersonRow> people) {
    return people.stream()
        .collect(
            Collectors.toUnmodifiableMap(r -> r.person().value(), PersonRow::name, (a, b) -> b));
  }

  private record CalendarKey(PartnershipId partnership, String region, int version) {}

  /** Returns the current calendar, which is the newest stored version. */
  private WorkingCalendar calendar(PartnershipId partnership, String region, Store.Tx tx) {
    List<StoredCalendar> kept = tx.partnerships().calendars(partnership);
    StoredCalendar newest = kept.get(kept.size() - 1);
    return calendars.computeIfAbsent(
        new CalendarKey(partnership, region, newest.version()), d -> calendar(region, newest));
  }

  /** Builds the calendar for a version that may not be stored yet. */
  WorkingCalendar calendar(String region, StoredCalendar version) {
    return texts.calendar(region, version);
  }

  /**
   * Returns the bank holiday region of the version in force. A future version does not affect
   * current working days.
   */
  private static String region(FrameworkHistory history, Instant now) {
    return history.on(LondonTime.dayOf(now)).orElse(history.versions().get(0)).bankHolidays();
  }
}
