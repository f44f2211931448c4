package org.candour.application.people.organisations;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.common.request.ContactRoster;
import org.candour.application.common.request.RequestContext;
import org.candour.application.common.store.PersonRow;
import org.candour.domain.body.appointment.Appointment;
import org.candour.engine.people.InvitedPerson;
import org.candour.engine.text.NameComparator;

/** The people with a current role at each agency or organisation. */
public final class AgencyContacts {
  private final ContactRoster roster;
  private final Instant now;

  public AgencyContacts(RequestContext request) {
    roster = request.data().contacts();
    now = request.now();
  }

  /** Returns the contacts of one agency, in order of name. */
  public List<OrganisationContact> of(String agency) {
    return roster.appointments().getOrDefault(agency, List.of()).stream()
        .filter(appointment -> appointment.isActiveAt(now))
        .map(Appointment::person)
        .distinct()
        .flatMap(person -> Stream.ofNullable(roster.people().get(person)))
        .map(AgencyContacts::contact)
        .sorted(Comparator.comparing(OrganisationContact::name, NameComparator.UK))
        .toList();
  }

  /** Returns the contacts of every agency that has any. */
  Map<String, List<OrganisationContact>> all() {
    return roster.appointments().keySet().stream()
        .map(agency -> Map.entry(agency, of(agency)))
        .filter(entry -> !entry.getValue().isEmpty())
        .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
  }

  private static OrganisationContact contact(PersonRow row) {
    return new OrganisationContact(
        row.person(),
        row.name(),
        row.address(),
        row.telephone(),
        InvitedPerson.isProvisional(row.person()));
  }
}
