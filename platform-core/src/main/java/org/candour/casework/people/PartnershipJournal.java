package org.candour.casework.people;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import org.candour.casework.command.Command;
import org.candour.casework.journal.ErasedValues;
import org.candour.casework.journal.HoldingRows;
import org.candour.casework.journal.JournalWriter;
import org.candour.casework.request.Change;
import org.candour.casework.request.PartnershipData;
import org.candour.casework.request.Request;
import org.candour.casework.store.Ids;
import org.candour.casework.store.PersonRow;
import org.candour.casework.store.Store;
import org.candour.criteria.Value;
import org.candour.engine.Engine;
import org.candour.engine.people.AccountRequest;
import org.candour.engine.people.Held;
import org.candour.engine.people.InvitedPerson;
import org.candour.engine.people.Reach;
import org.candour.engine.people.Roster;
import org.candour.engine.people.WorkAddress;
import org.candour.engine.ruling.Proposal;
import org.candour.framework.Framework;
import org.candour.journal.Entry;
import org.candour.journal.Happening;
import org.candour.journal.Happening.AccountConfirmed;
import org.candour.journal.Happening.AccountDeclined;
import org.candour.journal.Happening.Appointed;
import org.candour.journal.Happening.AppointmentEnded;
import org.candour.journal.Happening.Corrected;
import org.candour.journal.Happening.HowToReach;
import org.candour.journal.Happening.InvitationAccepted;
import org.candour.journal.Happening.InvitationWithdrawn;
import org.candour.journal.Happening.PersonInvited;
import org.candour.journal.Happening.PersonNamed;
import org.candour.journal.Subject;
import org.candour.proof.Octets;
import org.candour.tenancy.PartnershipId;
import org.candour.tenancy.PersonId;
import org.candour.time.Civil;
import org.candour.time.On;

/**
 * Appends to a partnership's own journal within a transaction, and updates the people and
 * appointment projections.
 */
public record PartnershipJournal(PartnershipId p, Store.Tx tx, PartnershipData data, Instant now) {
  private static final String REASON = "reason";

  /** The text shown in place of an erased name. */
  static final String NAME_ERASED = "Name erased";

  public static PartnershipJournal of(Request request) {
    return new PartnershipJournal(
        request.partnership(), request.tx(), request.data(), request.now());
  }

  public PartnershipData.Journal journal() {
    return data.journal(Subject.ofPartnership(p.value()), Ids.ofPartnership(p));
  }

  Roster roster() {
    return Engine.roster(journal().entries(), Instant.MAX);
  }

  /** Appends the events if the engine accepts them, and otherwise rolls back. */
  public PartnershipData.Journal append(
      PartnershipData.Journal journal, Proposal proposal, boolean founding, Framework framework) {
    Proposal next = proposal.notBefore(journal.entries());
    List<Entry> entries =
        Change.admitted(
            Engine.admit(
                data.peopleFile(Subject.ofPartnership(p.value()), journal, founding), next));
    Octets head =
        new JournalWriter(p, tx, now)
            .append(Ids.ofPartnership(p), entries, journal.head(), framework);
    List<Entry> all = new ArrayList<>(journal.entries());
    all.addAll(entries);
    return derived(journal, new PartnershipData.Journal(all, head));
  }

  /**
   * Erases the values if the engine accepts the proposal, and updates the projections from what
   * remains.
   */
  public PartnershipData.Journal erase(
      PartnershipData.Journal journal, Proposal proposal, Framework framework) {
    append(journal, proposal, false, framework);
    new ErasedValues(p, tx).remove(Ids.ofPartnership(p), journal.entries(), proposal.what(), now);
    return derived(journal, journal());
  }

  /** Updates the projections after an automatic erasure. */
  public void erasedSince(PartnershipData.Journal before) {
    derived(before, journal());
  }

  private PartnershipData.Journal derived(
      PartnershipData.Journal before, PartnershipData.Journal after) {
    derive(
        Engine.roster(before.entries(), Instant.MAX), Engine.roster(after.entries(), Instant.MAX));
    return after;
  }

  /**
   * Updates the rows that lists and permission checks read. This is the only code that writes them.
   */
  private void derive(Roster before, Roster after) {
    after
        .names()
        .forEach(
            (person, name) -> {
              PersonRow row = row(after, person, name);
              Value then = before.names().get(person);
              if (then == null || !row.equals(row(before, person, then))) {
                tx.appointments().know(p, row);
              }
            });
    // an appointment for a pending invitation is in no list and grants no permissions
    after.held().stream()
        .filter(held -> !held.waits())
        .forEach(held -> derive(before.appointment(held.id()).filter(was -> !was.waits()), held));
  }

  private void derive(Optional<Held> was, Held held) {
    if (was.isEmpty()) {
      tx.appointments().appoint(p, HoldingRows.row(held));
    } else if (!Objects.equals(HoldingRows.row(was.get()), HoldingRows.row(held))) {
      tx.appointments().change(p, HoldingRows.row(held));
    }
  }

  private static PersonRow row(Roster roster, PersonId person, Value name) {
    Reach reach = roster.reach(person);
    return new PersonRow(
        person, shown(name), roster.address(person), reach.telephone(), reach.cover());
  }

  /**
   * Returns the display name, or a placeholder if it was erased. The person and their appointments
   * remain.
   */
  static String shown(Value name) {
    return name.open() instanceof Value.Text text ? text.text() : NAME_ERASED;
  }

  /** Returns the events for a command, which are appended together. */
  List<Happening> happenings(Command.OnPeople command) {
    if (command instanceof Command.ConfirmAccount confirm) {
      return decision(
          new AccountConfirmed(confirm.request()),
          confirm.request(),
          request -> new InvitationAccepted(request.invited(), request.account()));
    }
    if (command instanceof Command.DeclineAccount decline) {
      return decision(
          new AccountDeclined(decline.request()),
          decline.request(),
          request -> new PersonInvited(request.invited()));
    }
    return command instanceof Command.InvitePerson it ? invited(it) : List.of(happening(command));
  }

  /** A decision on an account and its effect. Without a pending request the engine refuses it. */
  private List<Happening> decision(
      Happening decision, long place, Function<AccountRequest, Happening> effect) {
    return roster()
        .accountRequest(place)
        .filter(AccountRequest::isPending)
        .map(request -> List.of(decision, effect.apply(request)))
        .orElse(List.of(decision));
  }

  /** Records the invitee under a provisional id, which is used until they accept. */
  private List<Happening> invited(Command.InvitePerson it) {
    PersonId person = InvitedPerson.called(Ids.next(now));
    List<Happening> all = new ArrayList<>();
    all.add(named(new Command.NamePerson(person, it.name(), Optional.of(it.address()))));
    all.add(new PersonInvited(person));
    if (it.telephone().isPresent()) {
      all.add(reached(new Command.SayHowToReach(person, it.telephone(), Optional.empty())));
    }
    all.add(
        appointed(
            new Command.Appoint(
                person, it.agency(), it.holding(), it.from(), it.until(), it.answers())));
    return all;
  }

  private static Happening reached(Command.SayHowToReach it) {
    Map<String, Value> said = new HashMap<>();
    it.telephone()
        .map(String::strip)
        .filter(number -> !number.isEmpty())
        .ifPresent(number -> said.put(HowToReach.TELEPHONE, new Value.Text(number)));
    it.cover()
        .ifPresent(
            cover -> {
              said.put(HowToReach.COVERED_BY, new Value.Text(cover.by().value()));
              said.put(HowToReach.COVERED_FROM, new Value.Moment(new On(cover.from())));
              said.put(HowToReach.COVERED_UNTIL, new Value.Moment(new On(cover.until())));
            });
    return new HowToReach(it.person(), said);
  }

  private Happening happening(Command.OnPeople command) {
    if (command instanceof Command.NamePerson it) {
      return named(it);
    }
    if (command instanceof Command.InviteAgain it) {
      return new PersonInvited(it.person());
    }
    if (command instanceof Command.WithdrawInvitation it) {
      return new InvitationWithdrawn(it.person());
    }
    if (command instanceof Command.SayHowToReach it) {
      return reached(it);
    }
    if (command instanceof Command.Appoint it) {
      return appointed(it);
    }
    if (command instanceof Command.EndAppointment it) {
      return new AppointmentEnded(
          it.appointment(),
          it.until().orElse(Civil.dayOf(now)),
          it.until().isEmpty(),
          it.because(),
          it.reason()
              .<Map<String, Value>>map(r -> Map.of(REASON, new Value.Text(r)))
              .orElse(Map.of()));
    }
    Command.WithdrawAppointment it = (Command.WithdrawAppointment) command;
    Map<String, Value> answers = new HashMap<>();
    answers.put(Corrected.WITHDRAWN, new Value.YesNo(true));
    if (!it.reason().isBlank()) {
      answers.put(REASON, new Value.Text(it.reason()));
    }
    return new Corrected(it.place(), Corrected.WITHDRAWN, answers);
  }

  Happening named(Command.NamePerson it) {
    Map<String, Value> said = new HashMap<>();
    said.put(PersonNamed.NAME, new Value.Text(it.name()));
    it.address()
        .map(WorkAddress::meant)
        .ifPresent(
            address ->
                said.put(
                    PersonNamed.ADDRESS,
                    address.isEmpty() ? new Value.NotKnown() : new Value.Text(address)));
    return new PersonNamed(it.person(), said);
  }

  Happening appointed(Command.Appoint it) {
    return new Appointed(
        Ids.next(now), it.person(), it.agency(), it.holding(), it.from(), it.until(), it.answers());
  }
}
