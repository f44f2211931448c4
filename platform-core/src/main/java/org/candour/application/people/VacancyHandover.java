package org.candour.application.people;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.candour.application.messaging.mail.MailEnqueuer;
import org.candour.application.messaging.mail.WaitingWorkNotifier;
import org.candour.domain.body.appointment.Appointment;
import org.candour.domain.body.appointment.Appointments;
import org.candour.domain.framework.Framework;
import org.candour.engine.people.AppointmentStatus;
import org.candour.engine.people.InvitedPerson;
import org.candour.engine.people.Roster;
import org.candour.engine.tasks.Vacancies;
import org.candour.engine.validation.Authority;

/** Tells a person who fills a vacancy about the work that had no one to do it. */
record VacancyHandover(MailEnqueuer mail, Framework framework) {
  /**
   * Runs in the transaction that changes the roster.
   *
   * @param byInvitation whether they accepted an invitation, which has already asked for any
   *     returns
   */
  void complete(Roster before, Roster after, boolean byInvitation) {
    List<Appointment> earlier = current(before);
    List<Appointment> added = new ArrayList<>(current(after));
    added.removeAll(new HashSet<>(earlier));
    added.removeIf(appointment -> after.address(appointment.person()).isEmpty());
    if (added.isEmpty()) {
      return;
    }
    Authority authority =
        new Authority(Optional.of(framework), new Appointments(earlier), mail.today());
    Set<String> vacant = new Vacancies(authority, framework).ownerCodes();
    for (Appointment appointment : added) {
      new WaitingWorkNotifier(mail)
          .enqueue(
              appointment.person(),
              Vacancies.codesOf(appointment).filter(vacant::contains).collect(Collectors.toSet()),
              owed -> !(byInvitation && owed.isReturn()));
    }
  }

  private List<Appointment> current(Roster roster) {
    return roster.held().stream()
        .filter(status -> !status.withdrawn())
        .map(AppointmentStatus::appointment)
        .filter(held -> held.isActiveAt(mail.now()) && !InvitedPerson.isProvisional(held.person()))
        .toList();
  }
}
