package org.candour.application.people;

import java.time.Instant;
import java.time.LocalDate;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.application.common.command.AppointmentCommand;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.InvitationCommand;
import org.candour.application.common.command.PeopleCommand;
import org.candour.application.common.command.RollbackException;
import org.candour.application.common.crypto.IssuedInvitationLink;
import org.candour.application.common.request.CommandContext;
import org.candour.domain.body.appointment.Appointment;
import org.candour.domain.body.appointment.HoldsReviewRole;
import org.candour.domain.journal.AppointmentEvent;
import org.candour.domain.journal.CommissionEvent;
import org.candour.domain.rule.Reason;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.PeopleEngine;
import org.candour.engine.people.AppointmentStatus;
import org.candour.engine.people.InvitedPerson;
import org.candour.engine.people.Roster;

/**
 * Gives a reviewer their role in one review, and ends it. A known person keeps their one account;
 * anyone else is invited, with no agency.
 */
public record ReviewerEnroller(CommandContext context) {
  /** The person who was given the role, and their link if it has to be passed on by hand. */
  public record Enrolled(PersonId person, Optional<IssuedInvitationLink> link) {}

  /** Finds the appointment for a commission. Empty if it, or its invitation, was withdrawn. */
  public static Optional<AppointmentStatus> appointment(Roster roster, HoldsReviewRole role) {
    return roster.held().stream()
        .filter(status -> !status.withdrawn() && status.appointment().holding().equals(role))
        .findFirst();
  }

  /** Appoints or invites the person, or rolls back with the reasons. */
  public Enrolled enrol(
      String name, Optional<String> address, HoldsReviewRole role, boolean handOver) {
    Roster roster = journal().roster();
    LocalDate today = context.today();
    Optional<PersonId> known =
        address.isPresent() ? withAddress(roster, address.get()) : earlierReviewer(roster, name);
    if (known.isPresent()) {
      append(
          new AppointmentCommand.Appoint(
              known.get(), Appointment.NO_AGENCY, role, today, Optional.empty(), Map.of()));
      return new Enrolled(known.get(), Optional.empty());
    }
    if (address.isEmpty()) {
      throw RollbackException.refused(
          Reason.input(
              CommissionEvent.ADDRESS,
              "Enter this candidate’s email address, so that we can invite them."));
    }
    InvitedPerson invitee =
        PeopleService.latestInvitee(
            append(
                new InvitationCommand.InvitePerson(
                    name,
                    address.get(),
                    Optional.empty(),
                    Appointment.NO_AGENCY,
                    role,
                    today,
                    Optional.empty(),
                    Map.of(),
                    handOver)));
    return new Enrolled(invitee.person(), PeopleService.deliver(context, invitee, name, handOver));
  }

  /** Ends the role at once. An unused invitation is withdrawn if it offers nothing else. */
  public void end(HoldsReviewRole role) {
    Roster roster = journal().roster();
    Optional<AppointmentStatus> held = appointment(roster, role).filter(this::isActive);
    if (held.isEmpty()) {
      return;
    }
    PersonId person = held.get().appointment().person();
    append(
        held.get().awaitsAcceptance() && heldBy(roster, person).filter(this::isActive).count() == 1
            ? new InvitationCommand.WithdrawInvitation(person)
            : new AppointmentCommand.EndAppointment(
                held.get().id(),
                Optional.empty(),
                AppointmentEvent.AppointmentEnded.Because.OTHER,
                Optional.empty()));
  }

  /** Reviewers come and go, but typing an address never restores the account of a staff leaver. */
  private Optional<PersonId> withAddress(Roster roster, String address) {
    return roster
        .withAddress(address)
        .filter(
            person ->
                heldBy(roster, person).anyMatch(this::isActive)
                    || heldBy(roster, person).allMatch(this::isPerReview))
        .min(Comparator.comparing(PersonId::value));
  }

  /** Without an address, a name must match exactly one of the partnership's reviewers. */
  private Optional<PersonId> earlierReviewer(Roster roster, String name) {
    List<PersonId> matches =
        roster.people().stream()
            .filter(person -> heldBy(roster, person).anyMatch(this::isPerReview))
            .filter(person -> PartnershipJournal.nameOf(roster, person).equalsIgnoreCase(name))
            .toList();
    return matches.size() == 1 ? Optional.of(matches.get(0)) : Optional.empty();
  }

  private static Stream<AppointmentStatus> heldBy(Roster roster, PersonId person) {
    return roster.held().stream()
        .filter(status -> !status.withdrawn() && status.appointment().person().equals(person));
  }

  private boolean isActive(AppointmentStatus status) {
    return status.appointment().isActiveAt(context.now());
  }

  private boolean isPerReview(AppointmentStatus status) {
    return context.caller().framework().register().isPerReview(status.appointment().holding());
  }

  /** The role starts or ends now, even if the decision is reported with an earlier date. */
  private Roster append(PeopleCommand command) {
    CommandContext now = new CommandContext(context.request(), CommandOptions.now());
    return PeopleEngine.roster(
        PartnershipJournal.append(now, journal().toEvents(command)).entries(), Instant.MAX);
  }

  private PartnershipJournal journal() {
    return PartnershipJournal.of(context.request());
  }
}
