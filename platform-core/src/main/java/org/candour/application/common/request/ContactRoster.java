package org.candour.application.common.request;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.candour.application.common.store.PersonRow;
import org.candour.domain.body.appointment.Appointment;
import org.candour.domain.tenancy.PersonId;

/**
 * A partnership's people as contacts of their agencies. It includes those who have yet to accept an
 * invitation, so it must not decide permissions.
 *
 * @param appointments by agency, including ended ones and those reserved for an invitee
 */
public record ContactRoster(
    Map<PersonId, PersonRow> people, Map<String, List<Appointment>> appointments) {
  public ContactRoster {
    people = Map.copyOf(people);
    appointments = Map.copyOf(appointments);
  }

  static ContactRoster of(List<PersonRow> people, List<Appointment> appointments) {
    return new ContactRoster(
        people.stream().collect(Collectors.toMap(PersonRow::person, row -> row)),
        appointments.stream()
            .collect(Collectors.groupingBy(Appointment::agency, Collectors.toUnmodifiableList())));
  }
}
