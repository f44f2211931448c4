package org.candour.application.people;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.candour.application.common.command.AppointmentCommand;
import org.candour.application.common.command.InvitationCommand;
import org.candour.application.common.command.PeopleCommand;
import org.candour.application.common.command.PersonCommand;
import org.candour.application.common.disclosure.ErasedDetails;
import org.candour.application.common.identifiers.CaseIdentifiers;
import org.candour.application.common.journal.AppointmentRowMapper;
import org.candour.application.common.journal.ErasureReason;
import org.candour.application.common.journal.JournalWriter;
import org.candour.application.common.request.CommandContext;
import org.candour.application.common.request.PartnershipData;
import org.candour.application.common.request.RequestContext;
import org.candour.application.common.store.Ids;
import org.candour.application.common.store.PersonRow;
import org.candour.application.common.store.Store;
import org.candour.application.messaging.mail.MailEnqueuer;
import org.candour.application.people.auth.SessionRepository;
import org.candour.domain.body.appointment.HoldsPost;
import org.candour.domain.criteria.Value;
import org.candour.domain.framework.Framework;
import org.candour.domain.journal.AppointmentEvent.Appointed;
import org.candour.domain.journal.AppointmentEvent.AppointmentEnded;
import org.candour.domain.journal.CorrectionEvent.Corrected;
import org.candour.domain.journal.ErasureEvent;
import org.candour.domain.journal.InvitationEvent;
import org.candour.domain.journal.InvitationEvent.AccountChangeStarted;
import org.candour.domain.journal.InvitationEvent.AccountChanged;
import org.candour.domain.journal.InvitationEvent.AccountConfirmed;
import org.candour.domain.journal.InvitationEvent.AccountDeclined;
import org.candour.domain.journal.InvitationEvent.InvitationAccepted;
import org.candour.domain.journal.InvitationEvent.InvitationWithdrawn;
import org.candour.domain.journal.InvitationEvent.PersonInvited;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.JournalSubject;
import org.candour.domain.journal.PersonEvent;
import org.candour.domain.journal.PersonEvent.ContactDetailsSet;
import org.candour.domain.journal.PersonEvent.PersonNamed;
import org.candour.domain.journal.PolicyEvent;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.LondonTime;
import org.candour.domain.time.OnDate;
import org.candour.engine.Engine;
import org.candour.engine.PeopleEngine;
import org.candour.engine.people.AccountRequest;
import org.candour.engine.people.AppointmentStatus;
import org.candour.engine.people.ContactDetails;
import org.candour.engine.people.InvitedPerson;
import org.candour.engine.people.PeopleFile;
import org.candour.engine.people.Roster;
import org.candour.engine.people.WorkEmailAddress;
import org.candour.engine.validation.Authority;
import org.candour.engine.validation.Proposal;
import org.candour.proof.ByteString;

/**
 * Appends to a partnership's own journal within a transaction, and updates the people and
 * appointment projections.
 */
public record PartnershipJournal(
    PartnershipId partnership, Store.Tx tx, PartnershipData data, Instant now) {
  private static final String REASON = "reason";

  /** The text shown in place of an erased name. */
  static final String NAME_ERASED = "Name erased";

  public static PartnershipJournal of(RequestContext request) {
    return new PartnershipJournal(
        request.partnership(), request.tx(), request.data(), request.now());
  }

  public PartnershipData.StoredJournal journal() {
    return data.ownJournal();
  }

  public Roster roster() {
    return PeopleEngine.roster(journal().entries(), Instant.MAX);
  }

  /** Returns the roster as if every name, address and declaration had been erased. */
  public Roster rosterWithoutPersonalValues() {
    return data.withoutPersonalValues(
            JournalSubject.ofPartnership(partnership.value()), Ids.ofPartnership(partnership))
        .derive(Roster.class, journal -> PeopleEngine.roster(journal, Instant.MAX));
  }

  /** Returns a person's name. The journal is read only for someone just added. */
  public Optional<String> name(PersonId person) {
    return Optional.ofNullable(data.names().get(person.value()))
        .or(() -> Optional.ofNullable(data.contacts().people().get(person)).map(PersonRow::name))
        .or(
            () ->
                Optional.ofNullable(roster().names().get(person))
                    .map(PartnershipJournal::displayName));
  }

  /** Whether a case has ever been referred. Matters and imported history do not count. */
  public boolean hasCases() {
    return tx.cases().any(partnership);
  }

  public static PartnershipData.StoredJournal append(
      CommandContext context, List<JournalEvent> events) {
    return append(context, of(context.request()).journal(), events);
  }

  /**
   * Appends to a journal that was read earlier, so that a change in between is a write conflict.
   */
  public static PartnershipData.StoredJournal append(
      CommandContext context, PartnershipData.StoredJournal journal, List<JournalEvent> events) {
    return of(context.request())
        .append(journal, context.proposal(events), false, context.caller().framework());
  }

  /** Appends the events if the engine accepts them, and otherwise rolls back. */
  public PartnershipData.StoredJournal append(
      PartnershipData.StoredJournal journal,
      Proposal proposal,
      boolean founding,
      Framework framework) {
    Proposal next = proposal.notBefore(journal.entries());
    PeopleFile people =
        data.peopleFile(JournalSubject.ofPartnership(partnership.value()), journal, founding);
    boolean settingUp =
        next.events().stream().anyMatch(PolicyEvent.class::isInstance) && !hasCases();
    List<JournalEntry> entries =
        CommandContext.requireAccepted(
            Engine.validate(settingUp ? people.beforeFirstCase() : people, next));
    ByteString head =
        new JournalWriter(partnership, tx, now)
            .append(Ids.ofPartnership(partnership), entries, journal.head(), framework);
    List<JournalEntry> all = new ArrayList<>(journal.entries());
    all.addAll(entries);
    PartnershipData.StoredJournal after = new PartnershipData.StoredJournal(all, head);
    Roster rosterBefore = PeopleEngine.roster(journal.entries(), Instant.MAX);
    Roster rosterAfter = PeopleEngine.roster(all, Instant.MAX);
    project(rosterBefore, rosterAfter);
    new VacancyHandover(new MailEnqueuer(partnership, tx, data, now), framework)
        .complete(
            rosterBefore,
            rosterAfter,
            entries.stream().anyMatch(entry -> entry.event() instanceof InvitationAccepted));
    for (JournalEntry entry : entries) {
      if (entry.event() instanceof InvitationAccepted accepted) {
        new InviteeHandover(partnership, tx, data, now).complete(accepted, after.entries());
      } else if (entry.event() instanceof PersonEvent.SessionsEnded ended) {
        SessionRepository sessions = tx.repository(SessionRepository.class);
        sessions.findActive(ended.account()).forEach(session -> sessions.end(session.id(), now));
      }
    }
    return after;
  }

  /**
   * Erases the values if the engine accepts the proposal, and updates the projections from what
   * remains.
   */
  public PartnershipData.StoredJournal erase(
      PartnershipData.StoredJournal journal, Proposal proposal, Framework framework) {
    List<JournalEvent> events =
        proposal.events().stream()
            .map(event -> withoutErasedNames(event, journal.entries()))
            .toList();
    append(
        journal,
        new Proposal(
            events,
            proposal.happened(),
            proposal.now(),
            proposal.by(),
            proposal.basis(),
            proposal.why()),
        false,
        framework);
    data.eraseValues(Ids.ofPartnership(partnership), journal.entries(), proposal.events(), now);
    return projected(journal, journal());
  }

  private static JournalEvent withoutErasedNames(JournalEvent event, List<JournalEntry> journal) {
    CaseIdentifiers erased = CaseIdentifiers.none();
    if (event instanceof ErasureEvent.ValuesErased erasure) {
      ErasureReason.values(
              erasure,
              journal,
              Set.of(
                      PersonEvent.PersonNamed.NAME,
                      InvitationEvent.AccountConfirmationRequested.NAME)
                  ::contains)
          .forEach(name -> erased.names().add(name.displayText()));
    }
    return ErasureReason.withoutErased(
        event, journal, reason -> ErasedDetails.removeFromReason(erased, reason));
  }

  /** Updates the projections after the service's own entries. */
  public void reproject(PartnershipData.StoredJournal before) {
    projected(before, journal());
  }

  private PartnershipData.StoredJournal projected(
      PartnershipData.StoredJournal before, PartnershipData.StoredJournal after) {
    project(
        PeopleEngine.roster(before.entries(), Instant.MAX),
        PeopleEngine.roster(after.entries(), Instant.MAX));
    return after;
  }

  /**
   * Updates the rows that lists and permission checks read. This is the only code that writes them.
   */
  private void project(Roster before, Roster after) {
    after
        .names()
        .forEach(
            (person, name) -> {
              PersonRow row = row(after, person, name);
              Value then = before.names().get(person);
              if (then == null || !row.equals(row(before, person, then))) {
                tx.appointments().upsertPerson(partnership, row);
              }
            });
    // an appointment for a pending invitation is in no list and grants no permissions
    after.held().stream()
        .filter(status -> !status.awaitsAcceptance())
        .forEach(
            status ->
                project(
                    before.appointment(status.id()).filter(was -> !was.awaitsAcceptance()),
                    status));
  }

  private void project(Optional<AppointmentStatus> was, AppointmentStatus status) {
    if (was.isEmpty()) {
      tx.appointments().appoint(partnership, AppointmentRowMapper.row(status));
    } else if (!Objects.equals(
        AppointmentRowMapper.row(was.get()), AppointmentRowMapper.row(status))) {
      tx.appointments().change(partnership, AppointmentRowMapper.row(status));
    }
  }

  private static PersonRow row(Roster roster, PersonId person, Value name) {
    ContactDetails details = roster.contactDetails(person);
    return new PersonRow(
        person,
        displayName(name),
        roster.address(person),
        details.telephone(),
        details.away(),
        Optional.ofNullable(roster.accounts().byPerson().get(person)));
  }

  /**
   * Returns the display name, or a placeholder if it was erased. The person and their appointments
   * remain.
   */
  public static String displayName(Value name) {
    return name.open() instanceof Value.Text text ? text.text() : NAME_ERASED;
  }

  /** Returns the events for a command, which are appended together. */
  List<JournalEvent> toEvents(PeopleCommand command) {
    if (command instanceof InvitationCommand.ConfirmAccount confirm) {
      return decision(
          new AccountConfirmed(confirm.request()),
          confirm.request(),
          request -> acceptance(request.invited(), request.account()));
    }
    if (command instanceof InvitationCommand.DeclineAccount decline) {
      return decision(
          new AccountDeclined(decline.request()),
          decline.request(),
          request -> new PersonInvited(request.invited()));
    }
    if (command instanceof InvitationCommand.ChangeAccount change) {
      return accountChange(change);
    }
    if (command instanceof AppointmentCommand.EndAppointment end) {
      return endings(end);
    }
    return command instanceof InvitationCommand.InvitePerson invitePerson
        ? invited(InvitedPerson.provisionalId(Ids.next(now)), invitePerson, now)
        : List.of(toEvent(command));
  }

  /** Returns the event by which an account takes up a link. */
  JournalEvent acceptance(PersonId invited, PersonId account) {
    return roster()
        .movedBy(invited)
        .<JournalEvent>map(person -> new AccountChanged(invited, person, account))
        .orElseGet(() -> new InvitationAccepted(invited, account));
  }

  /** The new address is kept under a provisional id, so nothing changes until the link is used. */
  private List<JournalEvent> accountChange(InvitationCommand.ChangeAccount change) {
    Roster roster = roster();
    PersonId invited = InvitedPerson.provisionalId(Ids.next(now));
    String name = nameOf(roster, change.person());
    List<JournalEvent> all = new ArrayList<>();
    roster
        .accountChange(change.person())
        .ifPresent(pending -> all.add(new InvitationWithdrawn(pending.person())));
    all.add(named(new PersonCommand.NamePerson(invited, name, Optional.of(change.address()))));
    all.add(new AccountChangeStarted(invited, change.person()));
    return all;
  }

  /** A decision on an account and its effect. Without a pending request the engine refuses it. */
  private List<JournalEvent> decision(
      JournalEvent decision, long sequence, Function<AccountRequest, JournalEvent> effect) {
    return roster()
        .accountRequest(sequence)
        .filter(AccountRequest::isPending)
        .map(request -> List.of(decision, effect.apply(request)))
        .orElse(List.of(decision));
  }

  /** Records the invitee under a provisional id, which is used until they accept. */
  static List<JournalEvent> invited(
      PersonId person, InvitationCommand.InvitePerson invitePerson, Instant now) {
    List<JournalEvent> all = new ArrayList<>();
    all.add(
        named(
            new PersonCommand.NamePerson(
                person, invitePerson.name(), Optional.of(invitePerson.address()))));
    all.add(new PersonInvited(person));
    if (invitePerson.telephone().isPresent()) {
      all.add(
          contactDetailsEvent(
              new PersonCommand.SetContactDetails(
                  person, invitePerson.telephone(), Optional.empty())));
    }
    all.add(roleGiven(person, invitePerson, now));
    return all;
  }

  /** Returns the event that gives a person the role in an invitation. */
  static JournalEvent roleGiven(
      PersonId person, InvitationCommand.InvitePerson invitation, Instant now) {
    return new Appointed(
        Ids.next(now),
        person,
        invitation.agency(),
        invitation.holding(),
        invitation.from(),
        invitation.until(),
        invitation.answers());
  }

  private static JournalEvent contactDetailsEvent(PersonCommand.SetContactDetails sayHowToReach) {
    Map<String, Value> answers = new HashMap<>();
    sayHowToReach
        .telephone()
        .map(String::strip)
        .filter(number -> !number.isEmpty())
        .ifPresent(number -> answers.put(ContactDetailsSet.TELEPHONE, new Value.Text(number)));
    sayHowToReach
        .away()
        .ifPresent(
            away -> {
              away.by()
                  .ifPresent(
                      by -> answers.put(ContactDetailsSet.COVERED_BY, new Value.Text(by.value())));
              answers.put(
                  ContactDetailsSet.COVERED_FROM, new Value.Moment(new OnDate(away.from())));
              answers.put(
                  ContactDetailsSet.COVERED_UNTIL, new Value.Moment(new OnDate(away.until())));
            });
    return new ContactDetailsSet(sayHowToReach.person(), answers);
  }

  private JournalEvent toEvent(PeopleCommand command) {
    if (command instanceof PersonCommand.NamePerson namePerson) {
      return named(namePerson);
    }
    if (command instanceof InvitationCommand.ResendInvitation inviteAgain) {
      return new PersonInvited(inviteAgain.person());
    }
    if (command instanceof InvitationCommand.WithdrawInvitation withdrawInvitation) {
      return new InvitationWithdrawn(withdrawInvitation.person());
    }
    if (command instanceof PersonCommand.SetContactDetails sayHowToReach) {
      return contactDetailsEvent(sayHowToReach);
    }
    if (command instanceof PersonCommand.EndSessions end) {
      return new PersonEvent.SessionsEnded(
          end.person(), roster().accounts().accountOf(end.person()));
    }
    if (command instanceof AppointmentCommand.Appoint appoint) {
      return appointed(appoint);
    }
    return endingEvent((AppointmentCommand) command, now);
  }

  /**
   * Ends an appointment and, for a leaver, their other roles for its organisation. Each event is
   * checked after those before it, so the roles that let a person record their own leaving go last.
   */
  private List<JournalEvent> endings(AppointmentCommand.EndAppointment command) {
    Roster roster = roster();
    Optional<Leaving> leaving = Leaving.in(command, roster);
    if (leaving.isEmpty()) {
      return List.of(endingEvent(command, now));
    }
    Authority authority = data.authorityAt(now);
    return Stream.concat(
            roster.appointment(command.appointment()).stream(),
            Leaving.alsoEndedBy(command, roster, now).stream())
        .sorted(
            Comparator.comparing((AppointmentStatus role) -> role.appointment().isActiveAt(now))
                .thenComparing(role -> authority.isBusinessUnit(role.appointment().holding()))
                .thenComparing(role -> role.appointment().holding() instanceof HoldsPost))
        .map(
            role ->
                role.id().equals(command.appointment()) ? command : leaving.get().ending(role, now))
        .map(ending -> endingEvent(ending, now))
        .toList();
  }

  /** Returns the event that ends or withdraws one appointment. */
  static JournalEvent endingEvent(AppointmentCommand command, Instant now) {
    if (command instanceof AppointmentCommand.EndAppointment endAppointment) {
      return new AppointmentEnded(
          endAppointment.appointment(),
          endAppointment.until().orElse(LondonTime.dayOf(now)),
          endAppointment.until().isEmpty(),
          endAppointment.because(),
          endAppointment
              .reason()
              .<Map<String, Value>>map(r -> Map.of(REASON, new Value.Text(r)))
              .orElse(Map.of()));
    }
    AppointmentCommand.WithdrawAppointment withdrawAppointment =
        (AppointmentCommand.WithdrawAppointment) command;
    Map<String, Value> answers = new HashMap<>();
    answers.put(Corrected.WITHDRAWN, new Value.YesNo(true));
    if (!withdrawAppointment.reason().isBlank()) {
      answers.put(REASON, new Value.Text(withdrawAppointment.reason()));
    }
    return new Corrected(withdrawAppointment.sequence(), Corrected.WITHDRAWN, answers);
  }

  static JournalEvent named(PersonCommand.NamePerson namePerson) {
    Map<String, Value> answers = new HashMap<>();
    answers.put(PersonNamed.NAME, new Value.Text(namePerson.name()));
    namePerson
        .address()
        .map(WorkEmailAddress::extract)
        .ifPresent(
            address ->
                answers.put(
                    PersonNamed.ADDRESS,
                    address.isEmpty() ? new Value.NotKnown() : new Value.Text(address)));
    return new PersonNamed(namePerson.person(), answers);
  }

  JournalEvent appointed(AppointmentCommand.Appoint appoint) {
    return new Appointed(
        Ids.next(now),
        appoint.person(),
        appoint.agency(),
        appoint.holding(),
        appoint.from(),
        appoint.until(),
        appoint.answers());
  }

  /** Returns a name from the journal, which also has those of invitees. */
  static String nameOf(Roster roster, PersonId person) {
    return displayName(roster.names().getOrDefault(person, new Value.Erased()));
  }
}
