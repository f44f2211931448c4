package org.candour.application.people;

import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.application.common.command.AppointmentCommand;
import org.candour.application.common.command.AppointmentCommand.EndAppointment;
import org.candour.domain.body.appointment.Appointment;
import org.candour.domain.body.appointment.HoldsReviewRole;
import org.candour.domain.journal.AppointmentEvent.AppointmentEnded.Because;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.LondonTime;
import org.candour.engine.people.AppointmentStatus;
import org.candour.engine.people.Roster;

/**
 * A person's leaving an organisation, which ends every role that they hold for it. A reviewer's
 * commission is held for no organisation, and is ended in its case.
 *
 * @param lastDay empty if they leave at once
 */
public record Leaving(
    PersonId person, String agency, Optional<LocalDate> lastDay, Optional<String> reason) {
  private static final String NEVER_STARTED = "They left the organisation before it started.";

  /** Returns the leaving that a command records, if it asks to end all of a leaver's roles. */
  static Optional<Leaving> in(EndAppointment command, Roster roster) {
    return roster
        .appointment(command.appointment())
        .map(AppointmentStatus::appointment)
        .filter(held -> command.otherRoles().orElse(false))
        .filter(held -> command.because() == Because.LEFT && !isCommission(held))
        .map(held -> new Leaving(held.person(), held.agency(), command.until(), command.reason()));
  }

  /** Returns the appointments that end with the one that a command names. */
  public static List<AppointmentStatus> alsoEndedBy(
      EndAppointment command, Roster roster, Instant now) {
    return in(command, roster).stream()
        .flatMap(leaving -> leaving.roles(roster, now))
        .filter(status -> !status.id().equals(command.appointment()))
        .toList();
  }

  /** Returns the person's appointments that are held now, or have yet to start. */
  public static Stream<AppointmentStatus> remaining(PersonId person, Roster roster, Instant now) {
    return roster.held().stream()
        .filter(status -> !status.withdrawn() && status.appointment().person().equals(person))
        .filter(
            status ->
                status.appointment().isActiveAt(now)
                    || status.appointment().from().isAfter(LondonTime.dayOf(now)));
  }

  /** Returns the appointments that would otherwise outlast it. */
  Stream<AppointmentStatus> roles(Roster roster, Instant now) {
    return remaining(person, roster, now)
        .filter(status -> status.appointment().agency().equals(agency))
        .filter(status -> !isCommission(status.appointment()))
        .filter(
            status ->
                lastDay
                    .flatMap(last -> status.appointment().until().map(last::isBefore))
                    .orElse(true));
  }

  private static boolean isCommission(Appointment appointment) {
    return appointment.holding() instanceof HoldsReviewRole;
  }

  /**
   * Returns the command that ends one role. A role that started after the last day ends at once, so
   * that what was done in it stands. One that would only start later is withdrawn.
   */
  AppointmentCommand ending(AppointmentStatus role, Instant now) {
    LocalDate today = LondonTime.dayOf(now);
    LocalDate from = role.appointment().from();
    if (!from.isAfter(lastDay.orElse(today))) {
      return new EndAppointment(role.id(), lastDay, Because.LEFT, reason);
    }
    return from.isAfter(today)
        ? new AppointmentCommand.WithdrawAppointment(role.sequence(), NEVER_STARTED)
        : new EndAppointment(role.id(), Optional.empty(), Because.LEFT, reason);
  }
}
