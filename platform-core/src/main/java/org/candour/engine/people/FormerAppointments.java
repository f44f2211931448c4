package org.candour.engine.people;

import java.time.Instant;
import java.util.List;
import org.candour.domain.body.appointment.Appointment;
import org.candour.domain.journal.AppointmentEvent;
import org.candour.domain.journal.CorrectionEvent;
import org.candour.domain.journal.InvitationEvent.InvitationAccepted;
import org.candour.engine.validation.Journal;

/**
 * The appointments that were known at an earlier moment, which a sent pack keeps. One that has
 * since been withdrawn as a mistake never applied, and is left out.
 */
public final class FormerAppointments {
  private FormerAppointments() {}

  /**
   * Returns whether any appointment may have been made, ended, accepted or corrected after the
   * moment.
   */
  public static boolean mayExist(Journal journal, Instant moment) {
    return journal.stream()
        .filter(entry -> entry.metadata().recorded().isAfter(moment))
        .anyMatch(
            entry ->
                entry.event() instanceof AppointmentEvent
                    || entry.event() instanceof InvitationAccepted
                    || entry.event() instanceof CorrectionEvent);
  }

  /** Reads the appointments from a partnership's journal. It needs no personal values. */
  public static List<Appointment> at(Instant moment, Journal journal) {
    Roster now = Roster.of(journal, Instant.MAX);
    return Roster.of(journal, moment)
        .without(
            then -> now.appointment(then.id()).filter(AppointmentStatus::withdrawn).isPresent())
        .appointments()
        .all();
  }
}
