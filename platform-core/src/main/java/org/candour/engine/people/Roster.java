package org.candour.engine.people;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.domain.body.appointment.Appointment;
import org.candour.domain.body.appointment.Appointments;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.AppointmentEvent.Appointed;
import org.candour.domain.journal.AppointmentEvent.AppointmentEnded;
import org.candour.domain.journal.InvitationEvent.AccountChangeStarted;
import org.candour.domain.journal.InvitationEvent.AccountChanged;
import org.candour.domain.journal.InvitationEvent.InvitationAccepted;
import org.candour.domain.journal.InvitationEvent.InvitationWithdrawn;
import org.candour.domain.journal.InvitationEvent.PersonInvited;
import org.candour.domain.journal.PersonEvent.ContactDetailsSet;
import org.candour.domain.journal.PersonEvent.PersonNamed;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.cases.ReferralValidator;
import org.candour.engine.validation.Journal;
import org.candour.engine.validation.KnownEntry;

/**
 * A partnership's people and appointments, read from its journal. Lists and permissions are derived
 * from it.
 *
 * @param names each person's latest name
 * @param addresses each person's latest work email address
 * @param contactDetailsByPerson their other contact details
 * @param invited the invitees, by provisional id
 * @param held every appointment in the order made, including ended, withdrawn and reserved ones
 * @param accountRequests accounts that needed confirmation to accept an invitation, oldest first
 * @param accounts the accounts that people have moved to
 */
public record Roster(
    Map<PersonId, Value> names,
    Map<PersonId, Value> addresses,
    Map<PersonId, ContactDetails> contactDetailsByPerson,
    Map<PersonId, InvitedPerson> invited,
    List<AppointmentStatus> held,
    List<AccountRequest> accountRequests,
    PersonAccounts accounts) {
  public Roster {
    accountRequests = List.copyOf(accountRequests);
    names = Map.copyOf(names);
    addresses = Map.copyOf(addresses);
    contactDetailsByPerson = Map.copyOf(contactDetailsByPerson);
    invited = Map.copyOf(invited);
    held = List.copyOf(held);
  }

  /**
   * Returns the details that two accounts share, which suggest that one person has both. The
   * service cannot know who owns an account.
   */
  public List<String> sharedDetails(PersonId person, PersonId other) {
    List<String> common = new ArrayList<>();
    if (same(names, person, other)) {
      common.add("name");
    }
    if (same(addresses, person, other)) {
      common.add("email address");
    }
    return List.copyOf(common);
  }

  private static boolean same(Map<PersonId, Value> all, PersonId person, PersonId other) {
    Optional<String> value = normalisedText(all, person);
    return value.isPresent() && value.equals(normalisedText(all, other));
  }

  private static Optional<String> normalisedText(Map<PersonId, Value> all, PersonId person) {
    return Optional.ofNullable(all.get(person))
        .map(Value::open)
        .filter(Value.Text.class::isInstance)
        .map(text -> text.displayText().strip().toLowerCase(Locale.ROOT))
        .filter(text -> !text.isEmpty());
  }

  /** Reads the roster from the journal up to an instant. */
  public static Roster of(Journal journal, Instant asKnownAt) {
    Map<PersonId, Value> names = new HashMap<>();
    Map<PersonId, Value> addresses = new HashMap<>();
    Map<PersonId, ContactDetails> reaches = new HashMap<>();
    Map<PersonId, InvitedPerson> invited = new HashMap<>();
    Map<String, AppointmentStatus> held = new LinkedHashMap<>();
    Map<PersonId, PersonId> accounts = new HashMap<>();
    List<KnownEntry> entries = journal.asOf(asKnownAt).known();
    for (KnownEntry known : entries) {
      if (!known.entry().effective()) {
        continue;
      }
      if (known.event() instanceof PersonNamed personNamed) {
        Optional.ofNullable(personNamed.answers().get(PersonNamed.NAME))
            .ifPresent(name -> names.put(personNamed.person(), name));
        Optional.ofNullable(personNamed.answers().get(PersonNamed.ADDRESS))
            .ifPresent(address -> addresses.put(personNamed.person(), address));
      } else if (known.event() instanceof Appointed appointed) {
        held.put(appointed.appointment(), made(known, appointed));
      } else if (known.event() instanceof AppointmentEnded appointmentEnded && !known.withdrawn()) {
        held.computeIfPresent(
            appointmentEnded.appointment(), (id, before) -> ended(before, known, appointmentEnded));
      } else if (known.event() instanceof ContactDetailsSet howToReach) {
        reaches.put(howToReach.person(), ContactDetails.of(howToReach.answers()));
      } else if (known.event() instanceof InvitationAccepted invitationAccepted) {
        transferToAccount(names, invitationAccepted);
        transferToAccount(addresses, invitationAccepted);
        transferToAccount(reaches, invitationAccepted);
        invite(
            known, invitationAccepted.invited(), Optional.of(invitationAccepted.person()), invited);
      } else if (known.event() instanceof PersonInvited personInvited) {
        invite(known, personInvited.person(), Optional.empty(), invited);
      } else if (known.event() instanceof AccountChangeStarted started) {
        invite(known, started.invited(), Optional.empty(), invited);
      } else if (known.event() instanceof AccountChanged changed) {
        accounts.put(changed.person(), changed.account());
        accounts.remove(changed.person(), changed.person()); // back to their first account
        Optional.ofNullable(addresses.remove(changed.invited()))
            .ifPresent(address -> addresses.put(changed.person(), address));
        invite(known, changed.invited(), Optional.of(changed.person()), invited);
      } else if (known.event() instanceof InvitationWithdrawn invitationWithdrawn) {
        addresses.remove(invitationWithdrawn.person());
        reaches.remove(invitationWithdrawn.person());
        invite(known, invitationWithdrawn.person(), Optional.empty(), invited);
      }
    }
    // An invitee who has accepted has the same name under both ids, even after it is changed or
    // erased.
    invited
        .values()
        .forEach(
            invitedPerson ->
                invitedPerson
                    .account()
                    .or(invitedPerson::moves)
                    .map(names::get)
                    .ifPresent(name -> names.put(invitedPerson.person(), name)));
    return new Roster(
        names,
        addresses,
        reaches,
        invited,
        held.values().stream()
            .flatMap(appointmentStatus -> resolveInvitation(appointmentStatus, invited).stream())
            .toList(),
        AccountRequest.in(entries),
        new PersonAccounts(accounts));
  }

  private static void invite(
      KnownEntry known,
      PersonId person,
      Optional<PersonId> account,
      Map<PersonId, InvitedPerson> invited) {
    Instant at = known.entry().metadata().recorded();
    Optional<PersonId> moves =
        known.event() instanceof AccountChangeStarted started
            ? Optional.of(started.person())
            : Optional.empty();
    InvitedPerson first =
        new InvitedPerson(person, known.sequence(), at, Optional.empty(), Optional.empty(), moves);
    invited.merge(
        person,
        first,
        (before, same) ->
            known.event() instanceof PersonInvited
                ? before.reissued(known.sequence(), at)
                : before.ending(account, at));
  }

  /** Moves an invitee's details to the account with which they accepted. */
  private static <T> void transferToAccount(
      Map<PersonId, T> all, InvitationAccepted invitationAccepted) {
    Optional.ofNullable(all.remove(invitationAccepted.invited()))
        .ifPresent(detail -> all.put(invitationAccepted.person(), detail));
  }

  private static Optional<AppointmentStatus> resolveInvitation(
      AppointmentStatus status, Map<PersonId, InvitedPerson> invited) {
    return Optional.ofNullable(invited.get(status.appointment().person()))
        .map(invitedPerson -> invitedPerson.resolve(status))
        .orElse(Optional.of(status));
  }

  private static AppointmentStatus made(KnownEntry known, Appointed appointed) {
    Map<String, Value> declared = new HashMap<>(appointed.answers());
    declared.remove(ReferralValidator.WHY);
    return new AppointmentStatus(
        appointed.appointment(),
        known.sequence(),
        new Appointment(
            appointed.person(),
            appointed.agency(),
            appointed.holding(),
            appointed.from(),
            appointed.until()),
        declared,
        Optional.empty(),
        known.withdrawn());
  }

  private static AppointmentStatus ended(
      AppointmentStatus before, KnownEntry known, AppointmentEnded appointmentEnded) {
    Optional<Instant> left =
        appointmentEnded.atOnce()
            ? Optional.of(known.entry().metadata().recorded())
            : Optional.empty();
    return new AppointmentStatus(
        before.id(),
        before.sequence(),
        before.appointment().withEnd(Optional.of(appointmentEnded.until()), left),
        before.declared(),
        Optional.of(new AppointmentStatus.Ended(known.sequence(), appointmentEnded.because())),
        before.withdrawn());
  }

  public Optional<AppointmentStatus> appointment(String id) {
    return held.stream().filter(h -> h.id().equals(id)).findFirst();
  }

  /** Returns whether the person has a recorded name. */
  public boolean knows(PersonId person) {
    return names.containsKey(person);
  }

  /** Returns a copy without some appointments, or the people who have no others. */
  public Roster without(Predicate<AppointmentStatus> hidden) {
    List<AppointmentStatus> kept = held.stream().filter(hidden.negate()).toList();
    Set<PersonId> gone = new HashSet<>();
    held.forEach(status -> gone.add(status.appointment().person()));
    kept.forEach(status -> gone.remove(status.appointment().person()));
    Map<PersonId, Value> named = new HashMap<>(names);
    named.keySet().removeAll(gone);
    return new Roster(
        named, addresses, contactDetailsByPerson, invited, kept, accountRequests, accounts);
  }

  /** Returns all people, each under one id. */
  public Set<PersonId> people() {
    return names.keySet().stream()
        .filter(person -> invitation(person).map(Roster::isNewcomer).orElse(true))
        .collect(Collectors.toUnmodifiableSet());
  }

  private static boolean isNewcomer(InvitedPerson invitee) {
    return invitee.isPending() && invitee.moves().isEmpty();
  }

  /** Returns the pending link that moves a person to a new account. */
  public Optional<InvitedPerson> accountChange(PersonId person) {
    return invited.values().stream()
        .filter(invitee -> invitee.isPending() && invitee.moves().equals(Optional.of(person)))
        .findFirst();
  }

  /** Returns the person whom the link with this provisional id moves to a new account. */
  public Optional<PersonId> movedBy(PersonId invitee) {
    return invitation(invitee).flatMap(InvitedPerson::moves);
  }

  /** Returns the invitation for a provisional id. */
  public Optional<InvitedPerson> invitation(PersonId person) {
    return Optional.ofNullable(invited.get(person));
  }

  /** The request recorded at this place in the journal. */
  public Optional<AccountRequest> accountRequest(long sequence) {
    return accountRequests.stream().filter(request -> request.sequence() == sequence).findFirst();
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
   * Resolves a provisional id to the person who accepted the invitation, or whom it moves to a new
   * account. Other ids are returned unchanged.
   */
  public PersonId resolve(PersonId person) {
    return movedBy(person)
        .or(() -> invitation(person).flatMap(InvitedPerson::account))
        .orElse(person);
  }

  /** Returns a person's contact details, which are empty if none were recorded. */
  public ContactDetails contactDetails(PersonId person) {
    return contactDetailsByPerson.getOrDefault(
        person, new ContactDetails(Optional.empty(), Optional.empty()));
  }

  /** Returns a person's email address, or empty if it is unknown or erased. */
  public Optional<String> address(PersonId person) {
    return Optional.ofNullable(addresses.get(person)).flatMap(Value::asText);
  }

  /** Returns the appointments for all dates, without withdrawn or reserved ones. */
  public Appointments appointments() {
    return appointmentsExcept(Optional.empty());
  }

  /** Like {@link #appointments}, without one appointment that is being validated again. */
  Appointments appointmentsExcept(Optional<String> id) {
    return new Appointments(
        notWithdrawn(id)
            .filter(h -> !h.awaitsAcceptance())
            .map(AppointmentStatus::appointment)
            .toList());
  }

  /**
   * Like {@link #appointmentsExcept}, but includes appointments reserved for invitees, so that
   * their places are not given to others.
   */
  Appointments includingReservedExcept(Optional<String> id) {
    return new Appointments(notWithdrawn(id).map(AppointmentStatus::appointment).toList());
  }

  private Stream<AppointmentStatus> notWithdrawn(Optional<String> but) {
    return held.stream().filter(h -> !h.withdrawn() && !but.equals(Optional.of(h.id())));
  }

  /** Returns whether the person has ever been appointed to anything, even by mistake. */
  public boolean hasHeld(PersonId person) {
    return held.stream().anyMatch(h -> h.appointment().person().equals(person));
  }

  /** Returns everyone who has this email address, including leavers. */
  public Stream<PersonId> withAddress(String address) {
    return people().stream()
        .filter(
            person ->
                address(person).filter(own -> WorkEmailAddress.same(own, address)).isPresent());
  }
}
