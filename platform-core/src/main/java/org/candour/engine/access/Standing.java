package org.candour.engine.access;

import java.time.Instant;
import java.time.LocalDate;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.candour.body.Register;
import org.candour.body.Seat;
import org.candour.body.Seating;
import org.candour.body.appointment.Appointments;
import org.candour.engine.ruling.Authority;
import org.candour.framework.Constitution;
import org.candour.framework.Framework;
import org.candour.framework.History;
import org.candour.tenancy.PersonId;

/**
 * A person's roles in a partnership at an instant, as far as they determine case access.
 *
 * @param everyCase the name of the business unit or scrutineer post that gives access to every case
 *     they are not excluded from; empty if they have access only to cases they are a party to
 * @param parties the codes of the parties that they belong to
 */
public record Standing(
    PersonId person, LocalDate day, Optional<String> everyCase, Set<String> parties) {
  public Standing {
    parties = Set.copyOf(parties);
  }

  public static Standing of(History frameworks, Appointments all, PersonId person, Instant moment) {
    Authority authority = Authority.at(moment, frameworks, all);
    LocalDate day = authority.day();
    Appointments appointments = authority.held();
    Set<String> parties = new TreeSet<>();
    parties.add(Parties.person(person));
    authority.postsOf(person).forEach(post -> parties.add(Parties.post(post)));
    if (!authority.scrutinises(person)) {
      // A scrutineer represents no agency, whichever one employs them.
      AgencyStanding its = new AgencyStanding(frameworks, all, authority, person);
      appointments.agenciesOf(person, day).forEach(a -> its.in(a).forEach(parties::add));
    }
    Appointments theirs = new Appointments(appointments.heldBy(person, day));
    for (Framework framework : frameworks.versions()) {
      Register register = framework.register();
      for (Constitution its : framework.bodies().values()) {
        new Seating(register, its.body(), theirs)
            .carriedBy(person, day)
            .forEach(seat -> parties.add(code(its, seat, framework)));
      }
    }
    return new Standing(person, day, authority.office(person), parties);
  }

  /** An unconditional seat uses the code of the whole body. */
  private static String code(Constitution its, Seat seat, Framework framework) {
    return seat.onlyWhen().isEmpty()
        ? Parties.body(its.body().id(), framework.version())
        : Parties.seat(its.body().id(), seat.id(), framework.version());
  }
}
