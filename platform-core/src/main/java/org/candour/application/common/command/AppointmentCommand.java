package org.candour.application.common.command;

import java.time.LocalDate;
import java.util.Map;
import java.util.Optional;
import org.candour.domain.body.appointment.Holding;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.AppointmentEvent.AppointmentEnded;
import org.candour.domain.storage.Stored;
import org.candour.domain.tenancy.PersonId;

/** A command that starts, ends or withdraws an appointment. */
public sealed interface AppointmentCommand extends PeopleCommand {
  /**
   * Appoints a person, with the declarations made about them.
   *
   * @param until the last day, inclusive
   */
  @Stored("Appoint")
  @CommandLabel("Give a person a role")
  record Appoint(
      PersonId person,
      String agency,
      Holding holding,
      LocalDate from,
      Optional<LocalDate> until,
      Map<String, Value> answers)
      implements AppointmentCommand {}

  /**
   * Ends an appointment.
   *
   * @param until the last day, inclusive; if empty, it ends immediately
   * @param reason an optional explanation
   * @param otherRoles true if a leaver's other roles for the organisation end with it
   */
  @Stored("EndAppointment")
  @CommandLabel("End an appointment")
  record EndAppointment(
      String appointment,
      Optional<LocalDate> until,
      AppointmentEnded.Because because,
      Optional<String> reason,
      Optional<Boolean> otherRoles)
      implements AppointmentCommand {

    /** Creates the command that ends only this appointment. */
    public EndAppointment(
        String appointment,
        Optional<LocalDate> until,
        AppointmentEnded.Because because,
        Optional<String> reason) {
      this(appointment, until, because, reason, Optional.empty());
    }
  }

  /** Withdraws an incorrect appointment entry, identified by its sequence number. */
  @Stored("WithdrawAppointment")
  @CommandLabel("Withdraw an appointment")
  record WithdrawAppointment(@Stored("place") long sequence, String reason)
      implements AppointmentCommand {
    @Override
    public boolean requiresVersionCheck() {
      return true;
    }
  }
}
