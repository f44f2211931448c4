package org.candour.engine.people;

import java.util.Map;
import java.util.Optional;
import org.candour.domain.body.appointment.Appointment;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.AppointmentEvent.AppointmentEnded;

/**
 * An appointment's current status, from the journal.
 *
 * @param id the id by which entries refer to it
 * @param sequence the sequence number of the entry that made it
 * @param declared the declarations made about the person at the time
 * @param ended how it was ended early, if it was
 * @param withdrawn whether it was entered by mistake and withdrawn, in which case it never applied
 */
public record AppointmentStatus(
    String id,
    long sequence,
    Appointment appointment,
    Map<String, Value> declared,
    Optional<Ended> ended,
    boolean withdrawn) {
  public AppointmentStatus {
    declared = Map.copyOf(declared);
  }

  /** Returns a copy with different appointment details. */
  AppointmentStatus withAppointment(Appointment now) {
    return new AppointmentStatus(id, sequence, now, declared, ended, withdrawn);
  }

  /** Returns whether it is reserved for an invitee. It has no holder until they accept. */
  public boolean awaitsAcceptance() {
    return InvitedPerson.isProvisional(appointment.person());
  }

  /** Why an appointment ended early, and the sequence number of that entry. */
  public record Ended(long sequence, AppointmentEnded.Because because) {}
}
