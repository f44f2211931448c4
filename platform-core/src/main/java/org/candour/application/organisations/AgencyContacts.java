package org.candour.application.organisations;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.candour.application.people.PartnershipJournal;
import org.candour.application.request.RequestContext;
import org.candour.domain.body.appointment.Appointment;
import org.candour.domain.criteria.Value;
import org.candour.domain.framework.Mergers;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.Engine;
import org.candour.engine.people.AppointmentStatus;
import org.candour.engine.people.InvitedPerson;
import org.candour.engine.people.Roster;
import org.candour.engine.text.NameComparator;

/** The people with a current role at each agency or organisation. */
public final class AgencyContacts {
  private final Roster roster;
  private final Map<String, List<Appointment>> appointments;

  public AgencyContacts(RequestContext request) {
    roster = Engine.roster(PartnershipJournal.of(request).journal().entries(), Instant.MAX);
    List<Appointment> recorded =
        roster.held().stream()
            .filter(status -> !status.withdrawn())
            .map(AppointmentStatus::appointment)
            .toList();
    appointments =
        Mergers.appointments(request.data().history(), recorded).stream()
            .filter(appointment -> appointment.isActiveAt(request.now()))
            .collect(Collectors.groupingBy(Appointment::agency));
  }

  /** Returns the contacts of one agency, in order of name. */
  public List<Contact> of(String agency) {
    return appointments.getOrDefault(agency, List.of()).stream()
        .map(Appointment::person)
        .distinct()
        .map(this::contact)
        .sorted(Comparator.comparing(Contact::name, NameComparator.UK))
        .toList();
  }

  /** Returns the contacts of every agency that has any. */
  Map<String, List<Contact>> all() {
    return appointments.keySet().stream().collect(Collectors.toMap(agency -> agency, this::of));
  }

  private Contact contact(PersonId person) {
    return new Contact(
        person,
        PartnershipJournal.displayName(roster.names().getOrDefault(person, new Value.Erased())),
        roster.address(person),
        roster.contactDetails(person).telephone(),
        InvitedPerson.isProvisional(person));
  }
}
