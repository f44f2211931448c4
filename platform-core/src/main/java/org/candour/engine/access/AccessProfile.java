package org.candour.engine.access;

import java.time.Instant;
import java.time.LocalDate;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.candour.domain.body.Body;
import org.candour.domain.body.Register;
import org.candour.domain.body.SeatResolver;
import org.candour.domain.body.appointment.Appointments;
import org.candour.domain.framework.Constitution;
import org.candour.domain.framework.Framework;
import org.candour.domain.framework.FrameworkHistory;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.LondonTime;
import org.candour.engine.validation.Authority;

/**
 * A person's roles in a partnership at an instant, as far as they determine case access.
 *
 * @param everyCase the name of the business unit or scrutineer post that gives access to every case
 *     they are not excluded from; empty if they have access only to cases they are a party to
 * @param parties the codes of the parties that they belong to
 */
public record AccessProfile(
    PersonId person, LocalDate day, Optional<String> everyCase, Set<String> parties) {
  public AccessProfile {
    parties = Set.copyOf(parties);
  }

  public static AccessProfile of(
      FrameworkHistory frameworks, Appointments all, PersonId person, Instant moment) {
    // After an appointment has ended today, at() returns a copy, which has no earlier profiles.
    return all.at(moment)
        .derived(LatestProfiles.class, LatestProfiles::new)
        .get(
            frameworks,
            person,
            LondonTime.dayOf(moment),
            () -> derive(frameworks, all, person, moment));
  }

  private static AccessProfile derive(
      FrameworkHistory frameworks, Appointments all, PersonId person, Instant moment) {
    Authority authority = Authority.at(moment, frameworks, all);
    LocalDate day = authority.day();
    Appointments appointments = authority.appointments();
    Set<String> parties = new TreeSet<>();
    parties.add(Parties.person(person));
    parties.add(Parties.familyLead(person));
    authority.postsOf(person).forEach(post -> parties.add(Parties.post(post)));
    appointments.reviewRolesOf(person, day).forEach(role -> parties.add(Parties.commission(role)));
    if (!authority.isScrutineer(person)) {
      // A scrutineer represents no agency, whichever one employs them.
      AgencyPartyCodes agencyPartyCodes = new AgencyPartyCodes(frameworks, all, authority, person);
      appointments
          .agenciesOf(person, day)
          .forEach(a -> agencyPartyCodes.codesFor(a).forEach(parties::add));
    }
    Appointments ownAppointments = new Appointments(appointments.heldBy(person, day));
    for (Framework framework : frameworks.versions()) {
      Register register = framework.register();
      for (Constitution constitution : framework.bodies().values()) {
        new SeatResolver(register, constitution.body(), ownAppointments)
            .carriedBy(person, day)
            .forEach(
                seat ->
                    parties.add(Parties.member(constitution.body(), seat, framework.version())));
        Body body = constitution.body();
        if (body.isChairedThrough(ownAppointments.heldBy(person, day))) {
          parties.add(Parties.chair(body.id(), framework.version()));
        }
      }
    }
    return new AccessProfile(person, day, authority.partnershipWidePost(person), parties);
  }
}
