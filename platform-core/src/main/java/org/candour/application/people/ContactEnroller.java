package org.candour.application.people;

import java.time.Instant;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.application.common.command.AppointmentCommand;
import org.candour.application.common.command.InvitationCommand;
import org.candour.application.common.command.NewContact;
import org.candour.application.common.command.PeopleCommand;
import org.candour.application.common.command.PersonCommand;
import org.candour.application.common.request.CommandContext;
import org.candour.application.common.request.FieldPrefix;
import org.candour.application.common.request.PartnershipData;
import org.candour.application.messaging.mail.InvitationExpiry;
import org.candour.domain.body.appointment.Appointment;
import org.candour.domain.body.appointment.WorksFor;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.PeopleEngine;
import org.candour.engine.people.AppointmentStatus;
import org.candour.engine.people.ContactDetails;
import org.candour.engine.people.InvitedPerson;
import org.candour.engine.people.Roster;
import org.candour.engine.people.WorkEmailAddress;

/**
 * Makes a person a contact of an agency or organisation from their name and email address. A known
 * person keeps their one account, however many organisations they serve; anyone else is invited.
 *
 * @param handOver whether an invitation link is returned to pass on, instead of being emailed
 */
public record ContactEnroller(CommandContext context, boolean handOver) {
  /** Enrols the contact, or rolls back with reasons whose fields start with the given prefix. */
  public EnrolledContact enrol(String agency, NewContact contact, String fieldPrefix) {
    return FieldPrefix.apply(fieldPrefix, () -> enrol(agency, contact));
  }

  private EnrolledContact enrol(String agency, NewContact contact) {
    Roster roster = journal().roster();
    String address = WorkEmailAddress.extract(contact.address());
    Optional<PersonId> known = withAddress(roster, address);
    if (known.isPresent()) {
      return addKnown(roster, known.get(), agency, contact);
    }
    Optional<PersonId> namesake = withoutAddress(roster, agency, contact.name());
    if (namesake.isPresent() && !address.isEmpty()) {
      append(
          new PersonCommand.NamePerson(
              namesake.get(), contact.name().strip(), Optional.of(address)));
      return addKnown(roster, namesake.get(), agency, contact);
    }
    Roster after =
        append(
            new InvitationCommand.InvitePerson(
                contact.name().strip(),
                address,
                contact.telephone(),
                agency,
                new WorksFor(agency),
                context.today(),
                Optional.empty(),
                Map.of(),
                handOver));
    return invited(after, agency);
  }

  /** Sends a pending invitation again, which invalidates its previous link. */
  public EnrolledContact inviteAgain(String agency, PersonId invitee) {
    return invited(append(new InvitationCommand.ResendInvitation(invitee, handOver)), agency);
  }

  private EnrolledContact invited(Roster roster, String agency) {
    InvitedPerson invitee = PeopleService.latestInvitee(roster);
    String name = PartnershipJournal.nameOf(roster, invitee.person());
    return new EnrolledContact(
        agency,
        invitee.person(),
        name,
        true,
        PeopleService.deliver(context, invitee, name, handOver));
  }

  private EnrolledContact addKnown(
      Roster roster, PersonId person, String agency, NewContact contact) {
    if (current(roster, person).noneMatch(appointment -> appointment.agency().equals(agency))) {
      append(
          new AppointmentCommand.Appoint(
              person, agency, new WorksFor(agency), context.today(), Optional.empty(), Map.of()));
    }
    ContactDetails details = roster.contactDetails(person);
    if (contact.telephone().isPresent() && !contact.telephone().equals(details.telephone())) {
      append(
          new PersonCommand.SetContactDetails(
              person,
              contact.telephone(),
              details.away().filter(away -> !away.until().isBefore(context.today()))));
    }
    boolean linkExpired =
        InvitedPerson.isProvisional(person)
            && new InvitationExpiry(context.partnership(), context.tx())
                .applyTo(roster)
                .invitation(person)
                .filter(invitee -> !context.now().isBefore(invitee.until()))
                .isPresent();
    return linkExpired
        ? inviteAgain(agency, person)
        : new EnrolledContact(
            agency, person, PartnershipJournal.nameOf(roster, person), false, Optional.empty());
  }

  /** Leavers are left out, so that typing an old address never restores an account's access. */
  private Optional<PersonId> withAddress(Roster roster, String address) {
    return roster
        .withAddress(address)
        .filter(person -> current(roster, person).findAny().isPresent())
        .min(Comparator.comparing(PersonId::value));
  }

  private Optional<PersonId> withoutAddress(Roster roster, String agency, String name) {
    return roster.people().stream()
        .filter(person -> roster.address(person).isEmpty())
        .filter(person -> PartnershipJournal.nameOf(roster, person).equalsIgnoreCase(name.strip()))
        .filter(
            person ->
                current(roster, person)
                    .anyMatch(appointment -> appointment.agency().equals(agency)))
        .min(Comparator.comparing(PersonId::value));
  }

  /** Returns the person's current appointments, including those reserved for an invitee. */
  private Stream<Appointment> current(Roster roster, PersonId person) {
    return roster.held().stream()
        .filter(status -> !status.withdrawn())
        .map(AppointmentStatus::appointment)
        .filter(
            appointment ->
                appointment.person().equals(person) && appointment.isActiveAt(context.now()));
  }

  private Roster append(PeopleCommand command) {
    PartnershipJournal journal = journal();
    PartnershipData.StoredJournal after =
        PartnershipJournal.append(context, journal.toEvents(command));
    return PeopleEngine.roster(after.entries(), Instant.MAX);
  }

  private PartnershipJournal journal() {
    return PartnershipJournal.of(context.request());
  }
}
