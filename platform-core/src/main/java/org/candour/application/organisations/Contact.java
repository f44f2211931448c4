package org.candour.application.organisations;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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

/**
 * A person with a current role at an agency or organisation.
 *
 * @param invited whether they have yet to accept their invitation, and so cannot sign in
 */
public record Contact(
    PersonId person,
    String name,
    Optional<String> address,
    Optional<String> telephone,
    boolean invited) {

  /** Returns the name with the telephone number, noting a pending invitation. */
  public String label() {
    return name + telephone.map(number -> ", " + number).orElse("") + (invited ? " (invited)" : "");
  }

  /** Returns the contacts of every agency and organisation that has any, in order of name. */
  public static Map<String, List<Contact>> byAgency(RequestContext request) {
    Roster roster = Engine.roster(PartnershipJournal.of(request).journal().entries(), Instant.MAX);
    Map<String, List<Contact>> all = new HashMap<>();
    List<Appointment> recorded =
        roster.held().stream()
            .filter(status -> !status.withdrawn())
            .map(AppointmentStatus::appointment)
            .toList();
    for (Appointment appointment : Mergers.appointments(request.data().history(), recorded)) {
      if (appointment.isActiveAt(request.now())) {
        all.computeIfAbsent(appointment.agency(), agency -> new ArrayList<>())
            .add(of(appointment.person(), roster));
      }
    }
    all.replaceAll(
        (agency, contacts) ->
            contacts.stream()
                .distinct()
                .sorted(Comparator.comparing(Contact::name, NameComparator.UK))
                .toList());
    return all;
  }

  private static Contact of(PersonId person, Roster roster) {
    return new Contact(
        person,
        PartnershipJournal.displayName(roster.names().getOrDefault(person, new Value.Erased())),
        roster.address(person),
        roster.contactDetails(person).telephone(),
        InvitedPerson.isProvisional(person));
  }
}
