package org.candour.engine.access;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.candour.body.Body;
import org.candour.body.Seating;
import org.candour.body.appointment.Appointments;
import org.candour.engine.involved.StandIns;
import org.candour.engine.ruling.Authority;
import org.candour.framework.Framework;
import org.candour.framework.History;
import org.candour.tenancy.PersonId;
import org.candour.time.Civil;

/** Determines the party codes that a person has through one of their agencies. */
record AgencyStanding(History frameworks, Appointments all, Authority authority, PersonId person) {

  List<String> in(String agency) {
    List<String> codes = new ArrayList<>();
    codes.add(Parties.contact(agency, person));
    codes.add(Parties.answers(agency, person));
    FormerOpenings.until(frameworks)
        .filter(then -> was(agency, then))
        .ifPresent(then -> codes.add(Parties.agency(agency)));
    StandIns standIns = new StandIns(authority);
    Set<PersonId> contacts = standIns.contacts(agency);
    if (contacts.contains(person)) {
      codes.add(Parties.contact(agency));
    } else if (contacts.isEmpty()) {
      codes.add(Parties.asked(agency));
      frameworks.versions().forEach(its -> codes.addAll(asked(agency, its, standIns)));
    }
    return codes;
  }

  private boolean was(String agency, Instant then) {
    return all.at(then).agenciesOf(person, Civil.dayOf(then)).contains(agency);
  }

  private List<String> asked(String agency, Framework framework, StandIns standIns) {
    return framework.reviews().values().stream()
        .flatMap(AgencyParties::decides)
        .distinct()
        .filter(body -> standsIn(agency, framework.body(body), framework, standIns))
        .map(body -> Parties.asked(agency, body, framework.version()))
        .toList();
  }

  /** An agency's members of the body stand in for it. If it has none there, all its people do. */
  private boolean standsIn(
      String agency, Optional<Body> body, Framework framework, StandIns standIns) {
    return body.map(
            its ->
                !standIns.sits(agency, its, framework.register())
                    || !new Seating(framework.register(), its, theirs(agency))
                        .carriedBy(person, authority.day())
                        .isEmpty())
        .orElse(true);
  }

  private Appointments theirs(String agency) {
    return new Appointments(
        authority.held().heldBy(person, authority.day()).stream()
            .filter(held -> held.agency().equals(agency))
            .toList());
  }
}
