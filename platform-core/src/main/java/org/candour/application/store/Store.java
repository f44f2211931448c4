package org.candour.application.store;

import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.candour.application.store.actions.ActionRepository;
import org.candour.application.store.changes.WebhookRepository;
import org.candour.application.store.files.FileRepository;
import org.candour.application.store.mail.OutboxRepository;
import org.candour.application.store.moves.CaseMigrationRepository;
import org.candour.application.store.moves.DryRunRepository;
import org.candour.application.store.opening.ProvisioningRepository;
import org.candour.application.store.opening.RestoreRepository;
import org.candour.application.store.opening.SandboxRepository;
import org.candour.application.store.packs.PackRepository;
import org.candour.application.store.policy.DraftRepository;
import org.candour.application.store.returns.DraftReturnRepository;
import org.candour.domain.criteria.CaseSubject;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.tenancy.PersonId;
import org.candour.proof.ByteString;
import org.candour.proof.MerkleLeaf;
import org.candour.proof.SignedTreeHead;
import org.candour.proof.VerificationKey;

/**
 * The persistence API: transactions and the repositories available in them. It deals in rows and
 * bytes and does not interpret entries.
 *
 * <p>Every call takes the partnership (the tenant) first and sees only that partnership's rows. The
 * few exceptions ({@link Partnerships#all}, {@link Appointments#partnershipsOf}, {@link Leases},
 * {@link Sessions}) return identifiers, never case data. Timestamps are UTC with microsecond
 * precision; finer ones are rejected, because the value read back would hash differently from the
 * value written.
 *
 * <p>Writes reach the database in call order, so write parent rows first: the partnership, its
 * framework and calendar, the entry, the case, then the rows that depend on them.
 */
public interface Store {

  /**
   * Runs the work in one transaction, which commits if this returns and rolls back if it throws.
   *
   * @throws WriteConflictException on a write conflict; reload and retry in a new transaction
   * @throws DatabaseUnavailableException if the database is unavailable
   */
  <T> T inTransaction(Work<T> work);

  /**
   * Runs the work in a transaction and retries after write conflicts, for as long as a user will
   * wait.
   */
  default <T> T inTransactionWithRetry(Work<T> work) {
    return TransactionRetry.of(() -> inTransaction(work), false);
  }

  /**
   * Like {@link #inTransactionWithRetry}, but also retries if the connection drops during commit
   * and the result is unknown. The work must be idempotent.
   */
  default <T> T inIdempotentTransaction(Work<T> work) {
    return TransactionRetry.of(() -> inTransaction(work), true);
  }

  /** Returns a store for background work, with statement timeouts of minutes instead of seconds. */
  default Store withLongTimeout() {
    return this;
  }

  /**
   * The body of a transaction. It may be retried, so it must have no side effects outside the
   * store.
   */
  @FunctionalInterface
  interface Work<T> {
    T in(Tx tx);
  }

  /**
   * A transaction and its repositories. Valid only during the work it is passed to, and confined to
   * one thread.
   */
  interface Tx {
    Partnerships partnerships();

    Journals journals();

    Cases cases();

    Parties parties();

    Confirmations confirmations();

    DueDates dueDates();

    OutboxRepository outbox();

    CaseChanges changes();

    WebhookRepository webhooks();

    Appointments appointments();

    Meetings meetings();

    Requests requests();

    Leases leases();

    Asked rateLimits();

    Heads treeHeads();

    RestoreRepository restores();

    Totals totals();

    Sessions sessions();

    KeptForms savedForms();

    ProvisioningRepository provisioning();

    SandboxRepository sandboxes();

    DraftRepository drafts();

    DryRunRepository trials();

    CaseMigrationRepository caseMigrations();

    FileRepository files();

    DraftReturnRepository draftReturns();

    PackRepository packs();

    NoteRepository ownNotes();

    SearchRepository search();

    ActionRepository actions();

    DraftMinutesRepository minutes();

    ErasureRepository erasures();
  }

  /**
   * The projection of recorded meeting attendances that the attendee has not yet confirmed or
   * disputed.
   */
  interface Confirmations {
    /** Replaces all rows of a case. */
    void replace(PartnershipId partnership, String caseId, List<UnconfirmedAttendanceRow> rows);

    /**
     * Returns up to {@code most} of a person's rows since an instant, newest first.
     *
     * @param confirms whether to also include every attendance that is awaiting confirmation
     */
    List<UnconfirmedAttendanceRow> of(
        PartnershipId partnership, PersonId person, boolean confirms, Instant since, int most);
  }

  /** Stores partnerships and their framework and calendar versions. */
  interface Partnerships {
    void open(PartnershipId partnership, String name, Instant at);

    Optional<StoredPartnership> find(PartnershipId partnership);

    /** Lists every open partnership, by id. This is the one list that spans tenants. */
    List<StoredPartnership> all();

    /** Stores a framework version. Published versions are immutable, so a duplicate is rejected. */
    void publish(PartnershipId partnership, StoredFramework framework);

    /** Returns all calendar versions, oldest first. */
    List<StoredFramework> frameworks(PartnershipId partnership);

    /** Marks a version as withdrawn before it comes into force. It remains stored. */
    void withdraw(PartnershipId partnership, int framework, Instant at);

    /** Returns the numbers of the withdrawn versions. */
    Set<Integer> withdrawn(PartnershipId partnership);

    /**
     * Returns when agency-wide access to cases ended. Empty if the partnership never had it, which
     * applies to all newer partnerships.
     */
    Optional<Instant> agencyWideAccessUntil(PartnershipId partnership);

    /**
     * Returns the partnership's current version numbers; cached data read at the same numbers is
     * still valid. Empty if no framework has been published.
     */
    Optional<Newest> newest(PartnershipId partnership);

    /**
     * The latest version number of each kind of partnership data, or 0 for none.
     *
     * @param people the last sequence number in the partnership's own journal, which determines its
     *     people and appointments
     * @param closing how many times the partnership has been closed or reopened
     */
    record Newest(int framework, int calendar, long people, int closing) {
      /** Returns whether the partnership is closed, and so accepts no writes. */
      public boolean closed() {
        return closing % 2 == 1;
      }
    }

    void saveCalendar(PartnershipId partnership, StoredCalendar calendar);

    /** Returns all calendar versions, oldest first. */
    List<StoredCalendar> calendars(PartnershipId partnership);
  }

  /** Stores the append-only journals, one for each subject. The caller computes the hash chain. */
  interface Journals {
    /**
     * Returns a subject's entries in sequence order, or none if the partnership has no such
     * subject.
     */
    List<StoredEntry> of(PartnershipId partnership, String subject);

    /** Returns the entries after a sequence number. */
    List<StoredEntry> after(PartnershipId partnership, String subject, long place);

    /**
     * Returns up to {@code most} entries, newest first, skipping the {@code offset} most recent.
     */
    List<StoredEntry> newest(PartnershipId partnership, String subject, int most, long offset);

    /** Returns the entries of several subjects, ordered by subject and sequence number. */
    List<StoredEntry> ofAll(PartnershipId partnership, Collection<String> subjects);

    /**
     * Appends an entry with the personal values it commits to. The framework and calendar versions
     * it names must already be stored. Sequence number 1 starts the subject's journal.
     *
     * @throws WriteConflictException if the sequence number is already in use
     */
    default void append(PartnershipId partnership, StoredEntry entry, List<StoredValue> values) {
      append(partnership, List.of(entry), values);
    }

    /** Appends several entries to one journal, in order, with all their personal values. */
    void append(PartnershipId partnership, List<StoredEntry> entries, List<StoredValue> values);

    /**
     * Registers a subject if it is new, so that deadline rows can refer to it before its first
     * entry.
     *
     * @param kind the kind of subject, as in its entries
     */
    void begin(PartnershipId partnership, String subject, String kind);

    /**
     * Returns the personal values that a subject's entries commit to, in sequence order, including
     * erased ones.
     */
    List<StoredValue> values(PartnershipId partnership, String subject);

    /** Returns the personal values of several subjects. */
    List<StoredValue> valuesOfAll(PartnershipId partnership, Collection<String> subjects);

    /** The bytes of personal values of each of these subjects that has any. */
    Map<String, Long> valueSizes(PartnershipId partnership, Collection<String> subjects);

    /**
     * Permanently deletes a value and its salt. The entry and its commitment remain, so the chain
     * still verifies. Returns true if there was anything to erase.
     */
    boolean erase(PartnershipId partnership, String subject, String value, Instant at);

    /**
     * Deletes the copies that any erasure in this journal invalidates: stored replies, saved forms
     * and generated pack files. Returns the number of rows deleted.
     */
    int eraseCopies(PartnershipId partnership, String subject);
  }

  /** The case list, a projection of the case journals. */
  interface Cases {
    /**
     * Allocates the year's next case number. The sequence has no gaps: a rollback releases the
     * number.
     */
    long nextReference(PartnershipId partnership, int year);

    void open(PartnershipId partnership, CaseRow row);

    Optional<CaseRow> byId(PartnershipId partnership, String id);

    Optional<CaseRow> byReference(PartnershipId partnership, String reference);

    /**
     * Returns the cases whose first referral was received at or after {@code from} and before
     * {@code to}.
     */
    List<CaseRow> received(PartnershipId partnership, Instant from, Instant to);

    /**
     * Returns up to {@code most} open cases after this id, in id order. For building projections
     * only, not for lists shown to users.
     */
    List<CaseRow> openAfter(PartnershipId partnership, String id, int most);

    /**
     * Returns up to {@code most} open cases after this id, in id order, whose dates were calculated
     * with a different calendar.
     */
    List<CaseRow> withOutdatedCalendar(
        PartnershipId partnership, String calendar, String id, int most);

    /** Returns the cases whose subject has not been projected yet, oldest first. */
    List<CaseRow> withoutProjectedSubject(PartnershipId partnership, int most);

    /** Stores whether a case is on hold, and whether it is erased as of its last update. */
    void updateRetention(PartnershipId partnership, String id, boolean held, boolean erased);

    /** Returns the cases on hold that the caller has access to, oldest first. */
    List<CaseRow> onHold(PartnershipId partnership, AccessScope to);

    /**
     * Returns the ended cases received before an instant that the caller has access to, oldest
     * first. Excludes cases on hold, and erased cases with no later entries.
     */
    List<CaseRow> ended(PartnershipId partnership, AccessScope to, Instant receivedBefore);

    /** Stores the subject of a case. */
    void updateSubject(PartnershipId partnership, String id, CaseSubject who);

    /** Returns every case that the caller has access to, newest first, for searching. */
    List<CaseRow> accessibleTo(PartnershipId partnership, AccessScope to);

    /**
     * Returns those of the given cases that have a text containing all the words, ignoring accents.
     * A match may be in the storage format rather than in an answer, so the caller must verify it.
     */
    Set<String> containingWords(
        PartnershipId partnership, Collection<String> cases, List<String> words);

    /**
     * Locks the case against other writers until the transaction ends. Returns false if it has
     * changed since the row was read.
     */
    boolean lock(PartnershipId partnership, CaseRow row);

    /** Returns the distinct cases on a meeting's agenda. */
    List<CaseRow> atMeeting(PartnershipId partnership, String body, String meeting);

    /**
     * Updates a case's projections: its row (kind, status, next deadline, tag), access data and
     * deadlines. If the last two are unchanged since the previous update, they are neither read nor
     * written.
     */
    void update(
        PartnershipId partnership, CaseRow row, CaseAccessProjection openings, List<DueRow> due);

    /**
     * Returns page {@code number} (from 1) of 25 cases, newest first by id. Both the rows and the
     * total cover only cases that the caller has access to.
     */
    PageOfCases list(PartnershipId partnership, AccessScope to, CaseFilter filter, int number);

    /** Counts the matching cases, stopping at {@code most}. */
    long countUpTo(PartnershipId partnership, AccessScope to, CaseFilter filter, long most);

    /**
     * Keyset pagination: returns up to {@code most} cases older than the one with this id, or the
     * newest cases if the id is empty.
     */
    List<CaseRow> older(
        PartnershipId partnership, AccessScope to, CaseFilter filter, String id, int most);
  }

  /** The change feed of cases. A reader that resumes from its cursor misses no change. */
  interface CaseChanges {
    /**
     * Assigns increasing change numbers to the cases written to since the last call. It must see
     * everything committed so far, so it has to be the first call in its transaction.
     *
     * @return whether more cases may be waiting for a number
     */
    boolean assignNumbers(PartnershipId partnership);

    /** Returns an empty page with the latest change number, or 0 if there is none. */
    ChangedCases newest(PartnershipId partnership);

    /**
     * Returns up to {@code most} cases that the caller has access to and that have a higher change
     * number.
     */
    ChangedCases since(PartnershipId partnership, AccessScope to, long number, int most);

    /** Restarts the feed, which invalidates all earlier cursors. */
    void restart(PartnershipId partnership, String began);
  }

  /**
   * A page of changed cases, each listed once, in change number order.
   *
   * @param upTo the change number to resume from
   * @param more whether more changes follow
   * @param began an epoch that changes when numbering restarts after a database restore
   */
  record ChangedCases(List<CaseRow> rows, long upTo, boolean more, String began) {
    public ChangedCases {
      rows = List.copyOf(rows);
    }
  }

  /** The projection of who has access to each case and who is excluded from it. */
  interface Parties {
    /** Replaces a case's access data, writing only the differences. */
    void replace(PartnershipId partnership, String caseId, CaseAccessProjection wanted);

    /**
     * Inserts the access data of a case created in this transaction, which has no existing rows to
     * read.
     */
    void add(PartnershipId partnership, String caseId, CaseAccessProjection wanted);

    /**
     * Returns a case's access data. Notifications about the case must not go to the people it
     * excludes.
     */
    CaseAccessProjection of(PartnershipId partnership, String caseId);

    /**
     * Returns the ids of all cases, including ended ones, in which the person has a conflict of
     * interest.
     */
    List<String> casesExcluding(PartnershipId partnership, PersonId person);

    /** Returns the pending access requests in cases that the caller has access to, oldest first. */
    List<AccessRequestRow> pendingAccessRequests(
        PartnershipId partnership, AccessScope to, int most);

    /** Returns up to {@code most} cases whose parties have not been projected yet, oldest first. */
    List<String> casesWithoutParties(PartnershipId partnership, int most);
  }

  /**
   * The deadline projection: one row for each open obligation. A subject's rows are replaced as a
   * set.
   */
  interface DueDates {
    /** Replaces a subject's deadlines, writing only the differences. */
    void replace(PartnershipId partnership, String subject, List<DueRow> rows);

    /**
     * Inserts the deadlines of a subject created in this transaction, which has no existing rows to
     * read.
     */
    void add(PartnershipId partnership, String subject, List<DueRow> rows);

    /** Returns a subject's deadlines, soonest first. */
    List<DueRow> of(PartnershipId partnership, String subject);

    /** Counts the matching deadlines in cases that the caller has access to. */
    long count(PartnershipId partnership, AccessScope to, DueFilter filter);

    /** Like {@link #count}, but stops at {@code most}. */
    long countUpTo(PartnershipId partnership, AccessScope to, DueFilter filter, long most);

    /** The earliest deadline that the user may see in each of these cases, by case id. */
    Map<String, Instant> earliest(PartnershipId partnership, AccessScope to, List<String> caseIds);

    /**
     * Returns page {@code number} (from 1) of 25 deadlines with their case references, soonest
     * first, in cases that the caller has access to.
     */
    List<DueItem> list(PartnershipId partnership, AccessScope to, DueFilter filter, int number);

    /** Like {@link #list}, but returns up to {@code most} deadlines from offset {@code offset}. */
    List<DueItem> next(
        PartnershipId partnership, AccessScope to, DueFilter filter, long offset, int most);
  }

  /** People and their appointments, a projection of the partnership's journal. */
  interface Appointments {
    /** Inserts a person or updates their details. */
    void upsertPerson(PartnershipId partnership, PersonRow person);

    /** Returns all the partnership's people, by id. */
    List<PersonRow> people(PartnershipId partnership);

    void appoint(PartnershipId partnership, AppointmentRow appointment);

    /** Returns all appointments by id, including ended ones but not withdrawn ones. */
    List<AppointmentRow> all(PartnershipId partnership);

    List<AppointmentRow> of(PartnershipId partnership, PersonId person);

    /**
     * Updates the end or withdrawal of an appointment; its role, holder and start date never
     * change. Returns false if it does not exist.
     */
    boolean change(PartnershipId partnership, AppointmentRow appointment);

    /** Returns the ids of the partnerships in which the person has or had a role. */
    List<PartnershipId> partnershipsOf(PersonId person);
  }

  /** The meetings projection, built from the journals of bodies. */
  interface Meetings {
    void upsert(PartnershipId partnership, MeetingRow meeting);

    Optional<MeetingRow> find(PartnershipId partnership, String body, String meeting);

    /**
     * Returns the meetings that start at or after {@code from} and before {@code until}, earliest
     * first. The item count covers only what the caller can see: items for cases they have access
     * to, and open items they are invited to, until the end of the meeting's day.
     */
    List<MeetingRow> between(
        PartnershipId partnership, AccessScope to, Instant from, Instant until);

    /** Returns the past and future meeting times of each body, without cancelled meetings. */
    Map<String, List<Instant>> calendar(PartnershipId partnership);

    /** Records an invitation to an agenda item. Idempotent. */
    void invite(
        PartnershipId partnership, String body, String meeting, String item, PersonId person);

    /** Removes an invitation. Returns false if there was none. */
    boolean uninvite(
        PartnershipId partnership, String body, String meeting, String item, PersonId person);

    void upsertItem(PartnershipId partnership, MeetingItemRow item);

    List<MeetingItemRow> items(PartnershipId partnership, String body, String meeting);

    /** Returns the agenda items about a case, each with its meeting. */
    List<CaseMeetingRow> ofCase(PartnershipId partnership, String caseId);
  }

  /** Stores data about requests: responses by idempotency key, refusals and the access log. */
  interface Requests {
    Optional<StoredReply> reply(
        PartnershipId partnership, PersonId person, String operation, String key);

    /**
     * Stores the response for an idempotency key.
     *
     * @throws WriteConflictException if a concurrent request with the same key finished first; its
     *     response can then be read
     */
    void saveReply(
        PartnershipId partnership,
        PersonId person,
        String operation,
        String key,
        StoredReply reply);

    /**
     * Returns up to {@code most} refusals that predate the refusal hash chain, newest first,
     * skipping the {@code offset} most recent.
     */
    List<RefusalRow> unchainedRefusals(PartnershipId partnership, int most, long offset);

    /** Counts the refusals that predate the refusal hash chain. */
    long countUnchained(PartnershipId partnership);

    /** Adds an access log entry, unless one with the same id exists. */
    void logRead(PartnershipId partnership, AccessLogRow read);

    /**
     * Returns page {@code number} (from 1) of a subject's access log, 25 entries to a page, newest
     * first.
     */
    List<AccessLogRow> reads(PartnershipId partnership, String subject, int number);

    /** Counts a subject's access log entries. */
    long countReads(PartnershipId partnership, String subject);
  }

  /**
   * Stores the append-only signed tree heads of a partnership's audit trail, with their leaves.
   * Reads only the hashes of the underlying journal rows.
   */
  interface Heads {
    /** Returns every key that has signed a tree head of this partnership, by id. */
    List<VerificationKey> keys(PartnershipId partnership);

    /** Adds a key if it is not already stored. Returns true if it was new. */
    boolean addKey(PartnershipId partnership, VerificationKey key, Instant at);

    Optional<SignedTreeHead> newest(PartnershipId partnership);

    /** Returns the tree heads after this counter, in order. */
    List<SignedTreeHead> after(PartnershipId partnership, long counter, int most);

    /** Returns the leaves as of the latest tree head. */
    List<MerkleLeaf> leaves(PartnershipId partnership);

    /**
     * Appends a tree head with its new or changed leaves. Its key must already be stored.
     *
     * @throws WriteConflictException if a tree head with this counter exists
     */
    void append(PartnershipId partnership, SignedTreeHead head, List<MerkleLeaf> changedLeaves);

    /** The tip of a journal: its last sequence number and hash. */
    record End(String subject, long place, ByteString hash) {}

    /** Returns the tip of each journal, ordered by subject. */
    List<End> ends(PartnershipId partnership);

    /** An entry reduced to its link in the hash chain. */
    record Link(long place, ByteString previous, ByteString hash) {}

    /**
     * Returns the chain links of the given journals, in sequence order. Unknown journals yield
     * none.
     */
    Map<String, List<Link>> links(PartnershipId partnership, List<String> subjects);

    /**
     * Lists the erased personal values, each as its subject and id separated by a space.
     *
     * @param subjects the journals to search; empty for all
     */
    List<String> erased(PartnershipId partnership, List<String> subjects);
  }

  /**
   * Leases that let only one node at a time run a background job. Jobs serve all partnerships, so
   * there is no tenant argument.
   */
  interface Leases {
    /**
     * Acquires or renews a lease. Expiry is measured by the database clock, because node clocks
     * differ. Returns true if {@code holder} now holds it.
     */
    boolean tryLease(String name, String holder, Duration length);

    /** Returns the database's current time. */
    Instant clock();
  }

  /**
   * Token buckets for rate limits, shared by all nodes. Each request takes a token from a bucket
   * that refills over time. A bucket is keyed by a hash and is deleted soon after it is full again.
   */
  interface Asked {
    /**
     * Takes a token from a bucket.
     *
     * @param capacity the capacity of the bucket
     * @param refillInterval the time it takes to refill one token
     * @return how long to wait if the bucket is empty
     */
    Optional<Duration> take(ByteString bucket, int capacity, Duration refillInterval);

    /** Returns an unused token to its bucket. */
    void refund(ByteString bucket, Duration refillInterval);

    /** Deletes full buckets and returns the number deleted. */
    int deleteFull();
  }

  /**
   * Counts of background work for the operator's monitoring, keyed by kind of work. They cover all
   * partnerships, so there is no tenant argument.
   */
  interface Totals {
    /** Counts queued work. */
    Map<String, Long> waiting();

    /** Counts work that has failed permanently and needs attention. */
    Map<String, Long> failed();
  }

  /**
   * Stores web sessions. A session belongs to a person, who may serve several partnerships, so
   * there is no tenant argument. It holds no case data.
   */
  interface Sessions {
    void begin(SessionRow session);

    /** Finds a session, even if it has ended. */
    Optional<SessionRow> find(ByteString id);

    /** Records a page request. Has no effect on an ended session. */
    void touch(ByteString id, Instant at);

    /**
     * Ends a session and deletes its ticket. Returns false if it does not exist or has already
     * ended.
     */
    boolean end(ByteString id, Instant at);

    /**
     * Returns a person's sessions that have not been ended, newest first. Some may have timed out.
     */
    List<SessionRow> findActive(PersonId person);

    /**
     * Deletes all sessions started before an instant, ended or not, and returns the number deleted.
     */
    int deleteStartedBefore(Instant startedBefore);
  }

  /** Stores forms submitted after a session had ended, so that the user can resume them. */
  interface KeptForms {
    void save(PartnershipId partnership, SavedFormRow form);

    /** Returns a person's unexpired forms, oldest first. */
    List<SavedFormRow> of(PartnershipId partnership, PersonId person, Instant now);

    /** Deletes a form. Returns false if the person has none with this id. */
    boolean drop(PartnershipId partnership, PersonId person, String id);

    /** Deletes the expired forms of all users and returns the number deleted. */
    int dropExpired(PartnershipId partnership, Instant now);
  }
}
