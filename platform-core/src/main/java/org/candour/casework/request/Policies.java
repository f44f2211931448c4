package org.candour.casework.request;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.candour.body.appointment.Appointments;
import org.candour.casework.journal.HoldingRows;
import org.candour.casework.store.PersonRow;
import org.candour.casework.store.Store;
import org.candour.casework.store.StoredCalendar;
import org.candour.casework.store.StoredFramework;
import org.candour.engine.people.InvitedPerson;
import org.candour.framework.Framework;
import org.candour.framework.History;
import org.candour.proof.Octets;
import org.candour.tenancy.PartnershipId;
import org.candour.time.Civil;
import org.candour.time.WorkingCalendar;

/**
 * Caches each partnership's frameworks, calendars, people and appointments. Each published text is
 * parsed only once.
 */
@ApplicationScoped
public class Policies {
  private final Map<Octets, Framework> byHash = new ConcurrentHashMap<>();
  private final Map<Dated, WorkingCalendar> calendars = new ConcurrentHashMap<>();
  private final Map<PartnershipId, ReferenceData> lastRead = new ConcurrentHashMap<>();
  private final RecentJournals recentJournals = new RecentJournals();
  private final PolicyTexts texts;

  /** Required by CDI for its client proxy. */
  @SuppressWarnings("NullAway")
  protected Policies() {
    this.texts = null;
  }

  @Inject
  public Policies(PolicyTexts texts) {
    this.texts = texts;
  }

  /**
   * Returns the reference data, reloading only what has changed. Empty if no framework is
   * published, as for an unknown partnership.
   *
   * <p>Call this before the transaction writes anything, so that data that may be rolled back is
   * never cached.
   */
  Optional<ReferenceData> referenceData(PartnershipId p, Store.Tx tx, Instant now) {
    return tx.partnerships().newest(p).map(newest -> referenceData(p, newest, tx, now));
  }

  private ReferenceData referenceData(
      PartnershipId p, Store.Partnerships.Newest newest, Store.Tx tx, Instant now) {
    ReferenceData kept = lastRead.get(p);
    if (kept != null
        && kept.newest().equals(newest)
        && kept.region().equals(region(kept.history(), now))) {
      return kept;
    }
    Set<Integer> withdrawn = tx.partnerships().withdrawn(p);
    History history =
        kept != null
                && kept.newest().framework() == newest.framework()
                && kept.history().withdrawn().size() == withdrawn.size()
            ? kept.history()
            : history(p, withdrawn, tx);
    List<PersonRow> people = people(p, tx);
    ReferenceData read =
        new ReferenceData(
            newest,
            history,
            region(history, now),
            calendar(p, region(history, now), tx),
            new Appointments(
                tx.appointments().all(p).stream().map(HoldingRows::appointment).toList()),
            names(people),
            people.stream()
                .filter(one -> one.address().isPresent())
                .map(PersonRow::person)
                .collect(Collectors.toUnmodifiableSet()),
            people.stream()
                .filter(one -> one.cover().isPresent() || one.telephone().isPresent())
                .collect(Collectors.toUnmodifiableMap(PersonRow::person, one -> one)),
            tx.callbacks().all(p));
    lastRead.put(p, read);
    return read;
  }

  private History history(PartnershipId p, Set<Integer> withdrawn, Store.Tx tx) {
    Map<Boolean, List<Framework>> all =
        tx.partnerships().frameworks(p).stream()
            .map(this::read)
            .collect(Collectors.partitioningBy(one -> withdrawn.contains(one.version())));
    return new History(
        all.getOrDefault(false, List.of()),
        tx.partnerships().everybodyUntil(p),
        all.getOrDefault(true, List.of()));
  }

  /** Returns the parser for published texts and drafts. */
  public PolicyTexts texts() {
    return texts;
  }

  RecentJournals recentJournals() {
    return recentJournals;
  }

  /** Returns the names of everyone known to the partnership, by person id. */
  static Map<String, String> names(PartnershipId p, Store.Tx tx) {
    return names(people(p, tx));
  }

  /** Excludes pending invitees, who have no roles and cannot be selected anywhere. */
  private static List<PersonRow> people(PartnershipId p, Store.Tx tx) {
    return tx.appointments().people(p).stream()
        .filter(one -> !InvitedPerson.is(one.person()))
        .toList();
  }

  private static Map<String, String> names(List<PersonRow> people) {
    return people.stream()
        .collect(
            Collectors.toUnmodifiableMap(r -> r.person().value(), PersonRow::name, (a, b) -> b));
  }

  private record Dated(PartnershipId partnership, String region, int version) {}

  /** Parses a framework, cached by its hash across all partnerships. */
  private Framework read(StoredFramework stored) {
    return byHash.computeIfAbsent(stored.sha256(), h -> texts.framework(stored.text()));
  }

  /** Returns the current calendar, which is the newest stored version. */
  private WorkingCalendar calendar(PartnershipId p, String region, Store.Tx tx) {
    List<StoredCalendar> kept = tx.partnerships().calendars(p);
    StoredCalendar newest = kept.get(kept.size() - 1);
    return calendars.computeIfAbsent(
        new Dated(p, region, newest.version()), d -> calendar(region, newest));
  }

  /** Builds the calendar for a version that may not be stored yet. */
  WorkingCalendar calendar(String region, StoredCalendar version) {
    return texts.calendar(region, version);
  }

  /**
   * Returns the bank holiday region of the version in force. A future version does not affect
   * current working days.
   */
  private static String region(History history, Instant now) {
    return history.on(Civil.dayOf(now)).orElse(history.versions().get(0)).bankHolidays();
  }
}
