package org.candour.casework.store;

import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.candour.casework.store.actions.ActionRows;
import org.candour.casework.store.changes.Callbacks;
import org.candour.casework.store.files.FileRows;
import org.candour.casework.store.mail.Outbox;
import org.candour.casework.store.moves.Moves;
import org.candour.casework.store.moves.Trials;
import org.candour.casework.store.opening.Openings;
import org.candour.casework.store.opening.Restores;
import org.candour.casework.store.opening.Sandboxes;
import org.candour.casework.store.packs.Packs;
import org.candour.casework.store.policy.Drafts;
import org.candour.casework.store.returns.HalfReturns;
import org.candour.criteria.WhoItIsAbout;
import org.candour.proof.Leaf;
import org.candour.proof.Octets;
import org.candour.proof.PublicKeyOf;
import org.candour.proof.SignedHead;
import org.candour.tenancy.PartnershipId;
import org.candour.tenancy.PersonId;

/**
 * What casework needs kept, as rows and bytes: the store does not know what an entry says. Every
 * call names its partnership first and sees that partnership's rows only; the few that cannot
 * ({@link Partnerships#all}, {@link Appointments#partnershipsOf}, {@link Leases}, {@link Sessions})
 * give back names, never a record. Instants are UTC to the microsecond; finer ones are refused,
 * since the hash of what was written would not be the hash of what is read.
 *
 * <p>Writes reach the database in the order of the calls, so parents come first: the partnership,
 * its framework and calendar, the entry, the case, then what hangs on them.
 */
public interface Store {

  /**
   * Does the work in one transaction: all of it stands when this returns, nothing of it when this
   * throws.
   *
   * @throws LostRace when somebody else was first: reload and try again in a new transaction
   * @throws StoreAway when the database does not answer
   */
  <T> T inTransaction(Work<T> work);

  /**
   * The same, begun again from the start while somebody else is first, for as long as a person
   * waits.
   */
  default <T> T untilDone(Work<T> work) {
    return Attempts.of(() -> inTransaction(work), false);
  }

  /**
   * The same for work that comes to the same when it is done twice, or finds that it was done. It
   * is also begun again when a server goes with the answer to its end, after which nobody knows
   * whether it stands.
   */
  default <T> T untilSure(Work<T> work) {
    return Attempts.of(() -> inTransaction(work), true);
  }

  /**
   * The same store for work that nobody waits for: its statements may take minutes, where others
   * are given up after seconds.
   */
  default Store unhurried() {
    return this;
  }

  /** What is done in one transaction. It may be done again, so it changes nothing but the store. */
  @FunctionalInterface
  interface Work<T> {
    T in(Tx tx);
  }

  /** One transaction. It ends with the work it was given to and is used by one thread. */
  interface Tx {
    Partnerships partnerships();

    Journals journals();

    Cases cases();

    Parties parties();

    Confirmations confirmations();

    DueDates dueDates();

    Outbox outbox();

    CaseChanges changes();

    Callbacks callbacks();

    Appointments appointments();

    Meetings meetings();

    Requests requests();

    Leases leases();

    Asked asked();

    Heads heads();

    Restores restores();

    Totals totals();

    Sessions sessions();

    KeptForms keptForms();

    Openings openings();

    Sandboxes sandboxes();

    Drafts drafts();

    Trials trials();

    Moves moves();

    FileRows files();

    HalfReturns halfReturns();

    Packs packs();

    OwnNotes ownNotes();

    SearchRepository search();

    ActionRows actions();

    MinutesRows minutes();

    ErasureRepository erasures();
  }

  /** Who is recorded as having been at meetings, and has not said whether that is right. */
  interface Confirmations {
    /** These are all there are of a case. */
    void replace(PartnershipId p, String caseId, List<ToConfirmRow> rows);

    /**
     * Somebody's own since an instant, the newest first, no more than so many.
     *
     * @param confirms whether they are also to be told of all that waits to be confirmed
     */
    List<ToConfirmRow> of(
        PartnershipId p, PersonId person, boolean confirms, Instant since, int most);
  }

  /** The partnerships, and the frameworks and calendars each has in store. */
  interface Partnerships {
    void open(PartnershipId p, String name, Instant at);

    Optional<StoredPartnership> find(PartnershipId p);

    /** Every open partnership, by id. The one list that no partnership owns. */
    List<StoredPartnership> all();

    /** A version once published stays as it is: the same version again is refused. */
    void publish(PartnershipId p, StoredFramework framework);

    /** Every version, oldest first. */
    List<StoredFramework> frameworks(PartnershipId p);

    /** A version is withdrawn before its day. It stays in store. */
    void withdraw(PartnershipId p, int framework, Instant at);

    /** The versions that were withdrawn. */
    Set<Integer> withdrawn(PartnershipId p);

    /**
     * Until when cases opened for everybody of an agency; empty where they never did, as in every
     * partnership that was opened since.
     */
    Optional<Instant> everybodyUntil(PartnershipId p);

    /**
     * How far the partnership has come: what was read at the same numbers is still so. Empty where
     * no framework was published.
     */
    Optional<Newest> newest(PartnershipId p);

    /**
     * The newest version of each, 0 for none.
     *
     * @param people the last place in the partnership's own journal: who is known and who holds
     *     what follows from it
     * @param closing how often it was closed or opened again
     */
    record Newest(int framework, int calendar, long people, int closing) {
      /** Whether the partnership is closed, so that nobody writes in it. */
      public boolean closed() {
        return closing % 2 == 1;
      }
    }

    void keep(PartnershipId p, StoredCalendar calendar);

    /** Every version, oldest first. */
    List<StoredCalendar> calendars(PartnershipId p);
  }

  /** Journals: append-only, one a subject, chained by the caller. */
  interface Journals {
    /** The entries in order of place; none when the partnership has no such subject. */
    List<StoredEntry> of(PartnershipId p, String subject);

    /** Those after a place. */
    List<StoredEntry> after(PartnershipId p, String subject, long place);

    /** The last ones, the newest first: at most {@code most}, after so many that are newer. */
    List<StoredEntry> newest(PartnershipId p, String subject, int most, long newer);

    /** The same of several subjects, by subject and place. */
    List<StoredEntry> ofAll(PartnershipId p, Collection<String> subjects);

    /**
     * Adds an entry with the personal values it commits to. The framework and calendar it names
     * must be in store. Place 1 begins the subject's journal.
     *
     * @throws LostRace when the place is taken
     */
    default void append(PartnershipId p, StoredEntry entry, List<StoredValue> values) {
      append(p, List.of(entry), values);
    }

    /** The same of several entries of one journal, in order, with the values of all of them. */
    void append(PartnershipId p, List<StoredEntry> entries, List<StoredValue> values);

    /**
     * Makes sure that the subject is known, also before its first entry: due rows hang on it.
     *
     * @param kind what it is, as its entries say
     */
    void begin(PartnershipId p, String subject, String kind);

    /** The values the subject's entries commit to, by place; erased ones are still listed. */
    List<StoredValue> values(PartnershipId p, String subject);

    /** The same of several subjects. */
    List<StoredValue> valuesOfAll(PartnershipId p, Collection<String> subjects);

    /** The bytes of personal values of each of these subjects that has any. */
    Map<String, Long> valueSizes(PartnershipId p, Collection<String> subjects);

    /**
     * Removes one value and its salt for good. The entry and its commitment stay, so the chain
     * still verifies. True when there was something to erase.
     */
    boolean erase(PartnershipId p, String subject, String value, Instant at);

    /**
     * Deletes the copies that any erasure in this journal invalidates: stored replies, saved forms
     * and generated pack files. Returns the number of rows deleted.
     */
    int forgetCopies(PartnershipId p, String subject);
  }

  /** The list of cases, derived from their journals. */
  interface Cases {
    /** The next number of the year, without a gap: it is given back if the transaction fails. */
    long nextReference(PartnershipId p, int year);

    void open(PartnershipId p, CaseRow row);

    Optional<CaseRow> byId(PartnershipId p, String id);

    Optional<CaseRow> byReference(PartnershipId p, String reference);

    /**
     * The cases whose first referral was received at or after {@code from} and before {@code to}.
     */
    List<CaseRow> received(PartnershipId p, Instant from, Instant to);

    /**
     * Open cases by id, at most {@code most}, from after this id on: for what is derived from all
     * of them, and for no list that anybody sees.
     */
    List<CaseRow> openAfter(PartnershipId p, String id, int most);

    /**
     * Open cases by id, at most {@code most}, from after this id on, whose dates were reckoned by
     * another calendar than this.
     */
    List<CaseRow> reckonedOtherwise(PartnershipId p, String calendar, String id, int most);

    /** Cases of which it was not derived whom they are about, the oldest first. */
    List<CaseRow> aboutNobodyYet(PartnershipId p, int most);

    /** Keeps whether a case is on hold, and whether it is erased as it was last updated. */
    void retain(PartnershipId p, String id, boolean held, boolean erased);

    /** The cases on hold that open for whoever asks, the oldest first. */
    List<CaseRow> held(PartnershipId p, OpenTo to);

    /**
     * Cases that open for whoever asks, were received before an instant and have ended, the oldest
     * first. None that is on hold, or was erased and not written in since.
     */
    List<CaseRow> ended(PartnershipId p, OpenTo to, Instant receivedBefore);

    /** Keeps whom a case is about. */
    void isAbout(PartnershipId p, String id, WhoItIsAbout who);

    /** Every case that opens for whoever asks, the newest first: to look for one among them. */
    List<CaseRow> openTo(PartnershipId p, OpenTo to);

    /**
     * Which of these cases have a text with all of these words in it, with accents or not. What is
     * found stands in an answer or in how answers are kept, so it is to be looked at.
     */
    Set<String> saying(PartnershipId p, Collection<String> cases, List<String> words);

    /**
     * Keeps everybody else from writing in the case until the transaction ends. False when somebody
     * has since the row was read.
     */
    boolean hold(PartnershipId p, CaseRow row);

    /** The cases on the agenda of a meeting, each once. */
    List<CaseRow> atMeeting(PartnershipId p, String body, String meeting);

    /**
     * Writes what is derived of a case: its row (kind, status, next due date, tag), for whom it
     * opens and what is due. Where the last two are as they were after the last update, they are
     * neither read nor written.
     */
    void update(PartnershipId p, CaseRow row, CaseOpenings openings, List<DueRow> due);

    /**
     * Page {@code number} (from 1) of 25 cases, the newest first by id; none that do not open for
     * whoever asks, in the rows and in the total.
     */
    PageOfCases list(PartnershipId p, OpenTo to, CaseFilter filter, int number);

    /** How many there are of these, of which no more than so many are counted. */
    long countUpTo(PartnershipId p, OpenTo to, CaseFilter filter, long most);

    /**
     * The same without a page: at most {@code most} that are older than the case of this id, or the
     * newest where it is empty.
     */
    List<CaseRow> older(PartnershipId p, OpenTo to, CaseFilter filter, String id, int most);
  }

  /** Which cases changed, so that whoever reads on from where they were misses nothing. */
  interface CaseChanges {
    /**
     * Gives a number to cases that were written in since this was last done, each higher than all
     * before. It reads what is committed by now, so it is the first in its transaction.
     *
     * @return whether there may be more that wait for one
     */
    boolean number(PartnershipId p);

    /** No cases, and the number that was given last; 0 where none was. */
    ChangedCases newest(PartnershipId p);

    /** At most so many cases that open for whoever asks and have a number above this one. */
    ChangedCases since(PartnershipId p, OpenTo to, long number, int most);

    /** What was read by a number before is of no use any more. */
    void beginAnew(PartnershipId p, String began);
  }

  /**
   * Cases that were written in, each once, in the order of their numbers.
   *
   * @param upTo the number from which to read on
   * @param more whether there are more after these
   * @param began another text once the numbers begin again, since the database was restored
   */
  record ChangedCases(List<CaseRow> rows, long upTo, boolean more, String began) {
    public ChangedCases {
      rows = List.copyOf(rows);
    }
  }

  /** For whom each case opens and from whom it is kept, derived from its journal. */
  interface Parties {
    /** Makes this so for the case; writes only what differs. */
    void replace(PartnershipId p, String caseId, CaseOpenings wanted);

    /** The same for a case that was opened in this transaction, so that it has none to read. */
    void add(PartnershipId p, String caseId, CaseOpenings wanted);

    /** What is sent about a case is sent to none of the excluded. */
    CaseOpenings of(PartnershipId p, String caseId);

    /** The ids of all cases, ended ones too, that a conflict of interest closes to the person. */
    List<String> closedTo(PartnershipId p, PersonId person);

    /** Requests that wait for an answer, in cases that open for whoever asks, the oldest first. */
    List<RequestRow> waiting(PartnershipId p, OpenTo to, int most);

    /** Cases for which no party has been derived yet, the oldest first, at most {@code most}. */
    List<String> casesWithout(PartnershipId p, int most);
  }

  /** What is due: one row for each obligation that is open, derived, replaced as a whole. */
  interface DueDates {
    /** Makes these the subject's due rows; writes only those that differ. */
    void replace(PartnershipId p, String subject, List<DueRow> rows);

    /** The same for a subject that was begun in this transaction, so that it has none to read. */
    void add(PartnershipId p, String subject, List<DueRow> rows);

    /** The subject's due rows, the soonest first. */
    List<DueRow> of(PartnershipId p, String subject);

    /** How many due rows there are of these, across the cases that open for whoever asks. */
    long count(PartnershipId p, OpenTo to, DueFilter filter);

    /** The same, of which no more than so many are counted. */
    long countUpTo(PartnershipId p, OpenTo to, DueFilter filter, long most);

    /** The earliest deadline that the user may see in each of these cases, by case id. */
    Map<String, Instant> earliest(PartnershipId p, OpenTo to, List<String> caseIds);

    /**
     * Page {@code number} (from 1) of 25 due rows, the soonest first, with the case reference, of
     * the cases that open for whoever asks.
     */
    List<DueItem> list(PartnershipId p, OpenTo to, DueFilter filter, int number);

    /** The same without a page: at most {@code most} after so many that come before. */
    List<DueItem> next(PartnershipId p, OpenTo to, DueFilter filter, long before, int most);
  }

  /** Who holds what, and the people themselves, derived from the partnership's journal. */
  interface Appointments {
    /** Adds the person, or gives them the new name. */
    void know(PartnershipId p, PersonRow person);

    /** Everyone known to the partnership, by person. */
    List<PersonRow> people(PartnershipId p);

    void appoint(PartnershipId p, AppointmentRow appointment);

    /** All appointments, ended ones too but none that was withdrawn, by id. */
    List<AppointmentRow> all(PartnershipId p);

    List<AppointmentRow> of(PartnershipId p, PersonId person);

    /**
     * Writes how it ends or that it was withdrawn. False when there is no such appointment. What is
     * held, by whom and from when does not change.
     */
    boolean change(PartnershipId p, AppointmentRow appointment);

    /** The partnerships where the person holds or has held anything; the ids and nothing more. */
    List<PartnershipId> partnershipsOf(PersonId person);
  }

  /** An index of meetings, derived from the journals of bodies. */
  interface Meetings {
    void upsert(PartnershipId p, MeetingRow meeting);

    Optional<MeetingRow> find(PartnershipId p, String body, String meeting);

    /**
     * Those that start at or after {@code from} and before {@code until}, the earliest first. Their
     * items are counted as they show to whoever asks: of cases that open for them, and those they
     * are invited to while the item is open and its meeting's day not over.
     */
    List<MeetingRow> between(PartnershipId p, OpenTo to, Instant from, Instant until);

    /** When each body meets, met or is to meet; what was called off is left out. */
    Map<String, List<Instant>> calendar(PartnershipId p);

    /** Somebody is invited to an item. Again changes nothing. */
    void invite(PartnershipId p, String body, String meeting, String item, PersonId person);

    /** False when they were not. */
    boolean uninvite(PartnershipId p, String body, String meeting, String item, PersonId person);

    void upsertItem(PartnershipId p, MeetingItemRow item);

    List<MeetingItemRow> items(PartnershipId p, String body, String meeting);

    /** The items that concern a case, each with its meeting. */
    List<MeetingOfCase> ofCase(PartnershipId p, String caseId);
  }

  /** Requests as such: answers given, refusals, and who read what. */
  interface Requests {
    Optional<StoredReply> reply(PartnershipId p, PersonId person, String operation, String key);

    /**
     * Keeps the answer beside what it answers.
     *
     * @throws LostRace when the same request was answered meanwhile: the reply is there to be read
     */
    void keepReply(
        PartnershipId p, PersonId person, String operation, String key, StoredReply reply);

    /**
     * Refusals from before there was a chain of them, the newest first: at most {@code most}, after
     * so many that are newer.
     */
    List<RefusalRow> unchained(PartnershipId p, int most, long newer);

    /** How many refusals are from before there was a chain of them. */
    long countUnchained(PartnershipId p);

    /** Keeps it unless one with the same id is there already. */
    void readBy(PartnershipId p, ReadRow read);

    /** Page {@code number} (from 1) of 25 of those who read this subject, the newest first. */
    List<ReadRow> reads(PartnershipId p, String subject, int number);

    /** How many rows there are of this subject. */
    long countReads(PartnershipId p, String subject);
  }

  /**
   * Signed heads of a partnership's record, append-only, and what they are made of. The rows of
   * journals that they rest on are read as hashes only.
   */
  interface Heads {
    /** Every key that heads of this partnership were ever signed with, by id. */
    List<PublicKeyOf> keys(PartnershipId p);

    /** Adds a key unless it is known. True when it was new. */
    boolean know(PartnershipId p, PublicKeyOf key, Instant at);

    Optional<SignedHead> newest(PartnershipId p);

    /** The next heads after this counter, in order. */
    List<SignedHead> after(PartnershipId p, long counter, int most);

    /** The leaves as the newest head holds them. */
    List<Leaf> leaves(PartnershipId p);

    /**
     * Adds a head with the leaves that it holds anew. Its key must be known.
     *
     * @throws LostRace when there is a head of this counter
     */
    void append(PartnershipId p, SignedHead head, List<Leaf> anew);

    /** Where a journal ends: its last place and the hash there. */
    record End(String subject, long place, Octets hash) {}

    /** Where each journal ends, by subject. */
    List<End> ends(PartnershipId p);

    /** An entry as a link of its chain. */
    record Link(long place, Octets previous, Octets hash) {}

    /** The links of some journals, by place; nothing of one that is not there. */
    Map<String, List<Link>> links(PartnershipId p, List<String> subjects);

    /**
     * Which personal values were erased, each as its subject and its id with a space between.
     *
     * @param subjects of these journals; empty: of all
     */
    List<String> erased(PartnershipId p, List<String> subjects);
  }

  /**
   * Jobs that one node at a time may run. They serve all partnerships, so no partnership is named.
   */
  interface Leases {
    /**
     * Takes or prolongs the lease. It is free when it has run out by the database's clock, since
     * the clocks of two nodes differ. True when {@code holder} has it now.
     */
    boolean tryLease(String name, String holder, Duration length);

    /** What the database takes for the time. */
    Instant clock();
  }

  /**
   * How often something was asked for that may be asked only so often, on all nodes together. Each
   * asking takes one out of a bucket that fills with time. A bucket is known by a hash, and is gone
   * soon after it is full.
   */
  interface Asked {
    /**
     * Takes one out of a bucket.
     *
     * @param holds how many are in it when it is full
     * @param one how long it takes until one more is in it
     * @return how long to wait, when there is none in it
     */
    Optional<Duration> take(Octets bucket, int holds, Duration one);

    /** Puts one back that was taken for nothing. */
    void giveBack(Octets bucket, Duration one);

    /** Removes those that are full. How many there were. */
    int forget();
  }

  /**
   * How much there is to do behind the pages, for whoever runs the service: of all partnerships
   * together, so that none is named. Figures only, each by the word for what it counts.
   */
  interface Totals {
    /** What waits for its turn. */
    Map<String, Long> waiting();

    /** What was given up, and waits for somebody. */
    Map<String, Long> failed();
  }

  /**
   * Who is signed in on pages. A session belongs to a person, who may serve several partnerships,
   * so no partnership is named; it says who, and nothing of a case.
   */
  interface Sessions {
    void begin(SessionRow session);

    /** The session, ended or not. */
    Optional<SessionRow> find(Octets id);

    /** The person has asked for a page; nothing happens to a session that has ended. */
    void seen(Octets id, Instant at);

    /** Ends it and removes its ticket. False when there is none that has not ended. */
    boolean end(Octets id, Instant at);

    /** Those of a person that have not been ended, the newest first; some may be past a limit. */
    List<SessionRow> open(PersonId person);

    /** Removes those that started before, ended or not. How many there were. */
    int forget(Instant startedBefore);
  }

  /** Forms that were sent after a session had ended, for the person who sent them. */
  interface KeptForms {
    void keep(PartnershipId p, KeptFormRow form);

    /** Those of a person that are still kept, the oldest first. */
    List<KeptFormRow> of(PartnershipId p, PersonId person, Instant now);

    /** False when there is none of that id for the person. */
    boolean drop(PartnershipId p, PersonId person, String id);

    /** Removes whoever's are no longer kept. How many there were. */
    int dropExpired(PartnershipId p, Instant now);
  }
}
