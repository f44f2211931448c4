package org.candour.application.common.referral;

import java.time.Instant;
import java.util.Arrays;
import java.util.Collection;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.candour.application.common.request.PartnershipData;
import org.candour.application.common.request.RequestContext;
import org.candour.application.common.store.Store;
import org.candour.application.common.store.referral.PublicReferralRepository;
import org.candour.application.common.store.referral.PublicReferralRow;
import org.candour.application.common.store.referral.PublicReferralRow.State;
import org.candour.application.common.store.referral.ReferralAccessRepository;
import org.candour.application.common.store.referral.ReferralAccessRepository.Exclusion;
import org.candour.application.common.store.referral.ReferralAccessRepository.Waiting;
import org.candour.domain.body.appointment.Appointment;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.validation.Authority;

/**
 * Decides who can open a public referral. A person who can open every case can open it, unless they
 * have a conflict of interest in the referral or are excluded from a case that it matches.
 *
 * <p>An instance caches the exclusions that it has read. After you change a conflict or a match,
 * create a new instance.
 */
public final class ReferralAccess {
  private final ReferralSource in;
  private final Authority authority;
  private final Map<State, Map<String, List<Exclusion>>> exclusions = new EnumMap<>(State.class);

  /**
   * What one person has to do about waiting referrals.
   *
   * @param toDecide those that they can accept or decline, oldest first; at most one more than
   *     {@link #COUNTED}
   * @param toRead those that they read as a scrutineer, because nobody in the business unit can
   * @param needsColleague whether they must add someone to the business unit, because nobody at all
   *     can read one
   */
  public record Tasks(List<Waiting> toDecide, List<String> toRead, boolean needsColleague) {
    public static final int COUNTED = 20;
    public static final Tasks NONE = new Tasks(List.of(), List.of(), false);
  }

  public ReferralAccess(PartnershipId partnership, Store.Tx tx, PartnershipData data, Instant now) {
    this.in = new ReferralSource(partnership, tx, data, now);
    this.authority = data.authorityAt(now);
  }

  public static ReferralAccess of(RequestContext request) {
    return new ReferralAccess(request.partnership(), request.tx(), request.data(), request.now());
  }

  public boolean mayRead(PublicReferralRow row, PersonId person) {
    return authority.partnershipWidePost(person).isPresent() && !excludes(exclusions(row), person);
  }

  /** Returns the referrals in these states that a person can open. */
  public List<PublicReferralRow> readableBy(PersonId person, State... states) {
    return Arrays.stream(states)
        .flatMap(
            state ->
                in
                    .tx()
                    .repository(PublicReferralRepository.class)
                    .inState(in.partnership(), state)
                    .stream())
        .filter(row -> mayRead(row, person))
        .toList();
  }

  /**
   * Returns those of these referrals that a person can open, checked against their cases as they
   * are now.
   */
  public List<PublicReferralRow> open(List<String> references, PersonId person) {
    new ReferralMatcher(in).recheck(references, person);
    exclusions.clear();
    PublicReferralRepository referrals = in.tx().repository(PublicReferralRepository.class);
    return references.stream()
        .flatMap(reference -> referrals.find(in.partnership(), reference).stream())
        .filter(row -> mayRead(row, person))
        .toList();
  }

  /** Returns the waiting and declined referrals whose answers a person reads. */
  public List<PublicReferralRow> withAnswersFor(PersonId person) {
    return readableBy(person, State.WAITING, State.DECLINED).stream()
        .filter(row -> readsAnswers(row, person))
        .toList();
  }

  /** Returns the members of the business unit who can open it. */
  List<PersonId> deciders(PublicReferralRow row) {
    return without(authority.businessUnitMembers(), exclusions(row));
  }

  /** Whether it waits, and is closed to the whole business unit. */
  public boolean isStranded(PublicReferralRow row) {
    return row.state() == State.WAITING && deciders(row).isEmpty();
  }

  /**
   * Returns whom to tell of a waiting referral: its deciders, or else a scrutineer, or else those
   * who can appoint a decider.
   */
  public Collection<PersonId> toTell(String reference) {
    List<PersonId> readers =
        firstReaders(inState(State.WAITING).getOrDefault(reference, List.of()));
    return readers.isEmpty() ? authority.businessUnitMembers() : readers;
  }

  /** Returns the waiting referrals that are closed to the whole business unit. */
  public List<String> stranded() {
    return waitingWhere(closed -> without(authority.businessUnitMembers(), closed).isEmpty());
  }

  public Tasks tasksOf(PersonId person) {
    if (authority.isBusinessUnit(person)) {
      List<String> hidden = waitingWhere(closed -> excludes(closed, person));
      return new Tasks(
          repository().oldestWaiting(in.partnership(), hidden.size() + Tasks.COUNTED + 1).stream()
              .filter(waiting -> !hidden.contains(waiting.reference()))
              .limit(Tasks.COUNTED + 1)
              .toList(),
          List.of(),
          !waitingWhere(closed -> firstReaders(closed).isEmpty()).isEmpty());
    }
    return authority.isScrutineer(person)
        ? new Tasks(List.of(), waitingWhere(closed -> firstReaders(closed).contains(person)), false)
        : Tasks.NONE;
  }

  public List<Exclusion> exclusions(PublicReferralRow row) {
    return inState(row.state()).getOrDefault(row.reference(), List.of());
  }

  /** Returns those whose conflict was recorded on the referral itself. */
  public List<PersonId> ownConflicts(PublicReferralRow row) {
    return exclusions(row).stream()
        .filter(each -> each.caseId().isEmpty())
        .map(Exclusion::person)
        .toList();
  }

  private List<PersonId> firstReaders(List<Exclusion> closed) {
    List<PersonId> unit = without(authority.businessUnitMembers(), closed);
    return unit.isEmpty()
        ? without(
            authority.appointments().all().stream()
                .map(Appointment::person)
                .distinct()
                .filter(authority::isScrutineer)
                .toList(),
            closed)
        : unit;
  }

  private List<String> waitingWhere(Predicate<List<Exclusion>> test) {
    return inState(State.WAITING).entrySet().stream()
        .filter(entry -> test.test(entry.getValue()))
        .map(Map.Entry::getKey)
        .sorted()
        .toList();
  }

  private Map<String, List<Exclusion>> inState(State state) {
    if (exclusions.isEmpty()) {
      new ReferralMatcher(in).matchNew();
    }
    return exclusions.computeIfAbsent(
        state,
        wanted ->
            repository().exclusions(in.partnership(), wanted).stream()
                .collect(Collectors.groupingBy(Exclusion::referral)));
  }

  private static List<PersonId> without(Collection<PersonId> people, List<Exclusion> closed) {
    return people.stream().filter(person -> !excludes(closed, person)).toList();
  }

  private static boolean excludes(List<Exclusion> closed, PersonId person) {
    return closed.stream().anyMatch(each -> each.person().equals(person));
  }

  private ReferralAccessRepository repository() {
    return in.tx().repository(ReferralAccessRepository.class);
  }

  /** A scrutineer knows that a referral waits, but reads it only if the business unit cannot. */
  public boolean readsAnswers(PublicReferralRow row, PersonId person) {
    return mayRead(row, person)
        && (authority.isBusinessUnit(person) || row.state() == State.DECLINED || isStranded(row));
  }
}
