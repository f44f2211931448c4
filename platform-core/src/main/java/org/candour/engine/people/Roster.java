package org.candour.engine.people;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.body.appointment.Appointment;
import org.candour.body.appointment.Appointments;
import org.candour.criteria.Value;
import org.candour.engine.cases.ReferralJudge;
import org.candour.engine.ruling.KnownEntry;
import org.candour.journal.Entry;
import org.candour.journal.Happening.Appointed;
import org.candour.journal.Happening.AppointmentEnded;
import org.candour.journal.Happening.HowToReach;
import org.candour.journal.Happening.InvitationAccepted;
import org.candour.journal.Happening.InvitationWithdrawn;
import org.candour.journal.Happening.PersonInvited;
import org.candour.journal.Happening.PersonNamed;
import org.candour.tenancy.PersonId;

/**
 * Who is known to a partnership and who holds what, by its journal. Whatever lists and authority
 * read is derived from this.
 *
 * @param names what each person is called, by the last entry that says so
 * @param addresses their work email address, by the last entry that says so
 * @param reaches how else they are reached
 * @param invited who was invited, by the id they have until they come in
 * @param held every appointment, ended and withdrawn ones too, and those that wait for somebody who
 *     was invited, in the order they were made
 * @param accountRequests accounts that needed confirmation to accept an invitation, oldest first
 */
public record Roster(
    Map<PersonId, Value> names,
    Map<PersonId, Value> addresses,
    Map<PersonId, Reach> reaches,
    Map<PersonId, InvitedPerson> invited,
    List<Held> held,
    List<AccountRequest> accountRequests) {
  public Roster {
    accountRequests = List.copyOf(accountRequests);
    names = Map.copyOf(names);
    addresses = Map.copyOf(addresses);
    reaches = Map.copyOf(reaches);
    invited = Map.copyOf(invited);
    held = List.copyOf(held);
  }

  /**
   * Returns the details that two accounts share, which suggest that one person has both. The
   * service cannot know who owns an account.
   */
  public List<String> common(PersonId one, PersonId other) {
    List<String> common = new ArrayList<>();
    if (same(names, one, other)) {
      common.add("name");
    }
    if (same(addresses, one, other)) {
      common.add("email address");
    }
    return List.copyOf(common);
  }

  private static boolean same(Map<PersonId, Value> all, PersonId one, PersonId other) {
    Optional<String> said = said(all, one);
    return said.isPresent() && said.equals(said(all, other));
  }

  private static Optional<String> said(Map<PersonId, Value> all, PersonId person) {
    return Optional.ofNullable(all.get(person))
        .map(Value::open)
        .filter(Value.Text.class::isInstance)
        .map(text -> text.words().strip().toLowerCase(Locale.ROOT))
        .filter(text -> !text.isEmpty());
  }

  /** Reads the roster from the journal up to an instant. */
  public static Roster of(List<Entry> journal, Instant asKnownAt) {
    Map<PersonId, Value> names = new HashMap<>();
    Map<PersonId, Value> addresses = new HashMap<>();
    Map<PersonId, Reach> reaches = new HashMap<>();
    Map<PersonId, InvitedPerson> invited = new HashMap<>();
    Map<String, Held> held = new LinkedHashMap<>();
    List<KnownEntry> entries = KnownEntry.upTo(asKnownAt, journal);
    for (KnownEntry known : entries) {
      if (!known.entry().effective()) {
        continue;
      }
      if (known.what() instanceof PersonNamed it) {
        Optional.ofNullable(it.answers().get(PersonNamed.NAME))
            .ifPresent(name -> names.put(it.person(), name));
        Optional.ofNullable(it.answers().get(PersonNamed.ADDRESS))
            .ifPresent(address -> addresses.put(it.person(), address));
      } else if (known.what() instanceof Appointed it) {
        held.put(it.appointment(), made(known, it));
      } else if (known.what() instanceof AppointmentEnded it && !known.withdrawn()) {
        held.computeIfPresent(it.appointment(), (id, before) -> ended(before, known, it));
      } else if (known.what() instanceof HowToReach it) {
        reaches.put(it.person(), Reach.of(it.answers()));
      } else if (known.what() instanceof InvitationAccepted it) {
        goesOver(names, it);
        goesOver(addresses, it);
        goesOver(reaches, it);
        invite(known, it.invited(), Optional.of(it.person()), invited);
      } else if (known.what() instanceof PersonInvited it) {
        invite(known, it.person(), Optional.empty(), invited);
      } else if (known.what() instanceof InvitationWithdrawn it) {
        addresses.remove(it.person());
        reaches.remove(it.person());
        invite(known, it.person(), Optional.empty(), invited);
      }
    }
    // An invitee who has accepted has the same name under both ids, even after it is changed or
    // erased.
    invited
        .values()
        .forEach(
            its -> its.account().map(names::get).ifPresent(name -> names.put(its.person(), name)));
    return new Roster(
        names,
        addresses,
        reaches,
        invited,
        held.values().stream().flatMap(one -> now(one, invited).stream()).toList(),
        AccountRequest.in(entries));
  }

  private static void invite(
      KnownEntry known,
      PersonId person,
      Optional<PersonId> account,
      Map<PersonId, InvitedPerson> invited) {
    Instant at = known.entry().stamp().recorded();
    InvitedPerson first =
        new InvitedPerson(person, known.place(), at, Optional.empty(), Optional.empty());
    invited.merge(
        person,
        first,
        (before, same) ->
            known.what() instanceof PersonInvited
                ? before.again(known.place(), at)
                : before.ending(account, at));
  }

  /** Moves an invitee's details to the account with which they accepted. */
  private static <T> void goesOver(Map<PersonId, T> all, InvitationAccepted it) {
    Optional.ofNullable(all.remove(it.invited())).ifPresent(its -> all.put(it.person(), its));
  }

  private static Optional<Held> now(Held held, Map<PersonId, InvitedPerson> invited) {
    return Optional.ofNullable(invited.get(held.appointment().person()))
        .map(its -> its.holds(held))
        .orElse(Optional.of(held));
  }

  private static Held made(KnownEntry known, Appointed it) {
    Map<String, Value> declared = new HashMap<>(it.answers());
    declared.remove(ReferralJudge.WHY);
    return new Held(
        it.appointment(),
        known.place(),
        new Appointment(it.person(), it.agency(), it.holding(), it.from(), it.until()),
        declared,
        Optional.empty(),
        known.withdrawn());
  }

  private static Held ended(Held before, KnownEntry known, AppointmentEnded it) {
    Optional<Instant> left =
        it.atOnce() ? Optional.of(known.entry().stamp().recorded()) : Optional.empty();
    return new Held(
        before.id(),
        before.place(),
        before.appointment().ending(Optional.of(it.until()), left),
        before.declared(),
        Optional.of(new Held.Ended(known.place(), it.because())),
        before.withdrawn());
  }

  public Optional<Held> appointment(String id) {
    return held.stream().filter(h -> h.id().equals(id)).findFirst();
  }

  /** Returns whether the person has a recorded name. */
  public boolean knows(PersonId person) {
    return names.containsKey(person);
  }

  /** Returns all people, each under one id. */
  public Set<PersonId> people() {
    return names.keySet().stream()
        .filter(person -> invitation(person).map(InvitedPerson::waits).orElse(true))
        .collect(Collectors.toUnmodifiableSet());
  }

  /** Returns the invitation for a provisional id. */
  public Optional<InvitedPerson> invitation(PersonId person) {
    return Optional.ofNullable(invited.get(person));
  }

  /** The request recorded at this place in the journal. */
  public Optional<AccountRequest> accountRequest(long place) {
    return accountRequests.stream().filter(request -> request.place() == place).findFirst();
  }

  /** An account's latest request to accept an invitation. */
  public Optional<AccountRequest> accountRequest(PersonId invitee, PersonId account) {
    return accountRequests.stream()
        .filter(request -> request.invited().equals(invitee) && request.account().equals(account))
        .reduce((earlier, later) -> later);
  }

  /** The accounts that are waiting for the business unit's decision, oldest first. */
  public List<AccountRequest> pendingAccounts() {
    return accountRequests.stream().filter(AccountRequest::isPending).toList();
  }

  /**
   * Resolves a provisional id to the account that accepted the invitation. Other ids are returned
   * unchanged.
   */
  public PersonId who(PersonId person) {
    return invitation(person).flatMap(InvitedPerson::account).orElse(person);
  }

  /** Returns a person's contact details, which are empty if none were recorded. */
  public Reach reach(PersonId person) {
    return reaches.getOrDefault(person, new Reach(Optional.empty(), Optional.empty()));
  }

  /** Returns a person's email address, or empty if it is unknown or erased. */
  public Optional<String> address(PersonId person) {
    return Optional.ofNullable(addresses.get(person))
        .map(Value::open)
        .filter(Value.Text.class::isInstance)
        .map(address -> ((Value.Text) address).text());
  }

  /** Returns the appointments for all dates, without withdrawn or reserved ones. */
  public Appointments appointments() {
    return appointmentsBut(Optional.empty());
  }

  /** Like {@link #appointments}, without one appointment that is being validated again. */
  Appointments appointmentsBut(Optional<String> id) {
    return new Appointments(standing(id).filter(h -> !h.waits()).map(Held::appointment).toList());
  }

  /**
   * Like {@link #appointmentsBut}, but includes appointments reserved for invitees, so that their
   * places are not given to others.
   */
  Appointments givenBut(Optional<String> id) {
    return new Appointments(standing(id).map(Held::appointment).toList());
  }

  private Stream<Held> standing(Optional<String> but) {
    return held.stream().filter(h -> !h.withdrawn() && !but.equals(Optional.of(h.id())));
  }

  /** Returns whether the person has ever been appointed to anything, even by mistake. */
  public boolean hasHeld(PersonId person) {
    return held.stream().anyMatch(h -> h.appointment().person().equals(person));
  }
}
