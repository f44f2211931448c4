package org.candour.engine.access;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.candour.domain.body.Body;
import org.candour.domain.body.SeatResolver;
import org.candour.domain.body.appointment.Appointments;
import org.candour.domain.framework.Framework;
import org.candour.domain.framework.FrameworkHistory;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.LondonTime;
import org.candour.engine.participants.AgencyStandIns;
import org.candour.engine.validation.Authority;

/** Determines the party codes that a person has through one of their agencies. */
record AgencyPartyCodes(
    FrameworkHistory frameworks, Appointments all, Authority authority, PersonId person) {

  List<String> codesFor(String agency) {
    List<String> codes = new ArrayList<>();
    codes.add(Parties.contact(agency, person));
    codes.add(Parties.representative(agency, person));
    LegacyAgencyAccess.until(frameworks)
        .filter(then -> belongedTo(agency, then))
        .ifPresent(then -> codes.add(Parties.agency(agency)));
    AgencyStandIns standIns = new AgencyStandIns(authority);
    Set<PersonId> contacts = standIns.contacts(agency);
    if (contacts.contains(person)) {
      codes.add(Parties.contact(agency));
    } else if (contacts.isEmpty()) {
      codes.add(Parties.fallback(agency));
      frameworks
          .versions()
          .forEach(framework -> codes.addAll(fallbackCodes(agency, framework, standIns)));
    }
    return codes;
  }

  private boolean belongedTo(String agency, Instant then) {
    return all.at(then).agenciesOf(person, LondonTime.dayOf(then)).contains(agency);
  }

  private List<String> fallbackCodes(String agency, Framework framework, AgencyStandIns standIns) {
    return framework.reviews().values().stream()
        .flatMap(AgencyParties::decidingBody)
        .distinct()
        .filter(body -> standsIn(agency, framework.body(body), framework, standIns))
        .map(body -> Parties.fallback(agency, body, framework.version()))
        .toList();
  }

  /** An agency's members of the body stand in for it. If it has none there, all its people do. */
  private boolean standsIn(
      String agency, Optional<Body> body, Framework framework, AgencyStandIns standIns) {
    return body.map(
            definition ->
                !new SeatResolver(framework.register(), definition, appointmentsAt(agency))
                        .carriedBy(person, authority.day())
                        .isEmpty()
                    || !standIns.hasMembersOn(agency, definition, framework.register()))
        .orElse(true);
  }

  private Appointments appointmentsAt(String agency) {
    return new Appointments(
        authority.appointments().heldBy(person, authority.day()).stream()
            .filter(appointment -> appointment.agency().equals(agency))
            .toList());
  }
}
