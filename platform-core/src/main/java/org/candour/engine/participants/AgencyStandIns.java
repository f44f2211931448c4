package org.candour.engine.participants;

import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.domain.body.Body;
import org.candour.domain.body.Post;
import org.candour.domain.body.Register;
import org.candour.domain.body.SeatResolver;
import org.candour.domain.body.appointment.Appointment;
import org.candour.domain.body.appointment.HoldsPost;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.validation.Authority;

/**
 * Determines who represents an agency in a case until a contact is set: the holders of the post
 * that every agency must fill; failing that, its members of the body that decides the review;
 * failing that, everyone with a role at the agency.
 */
public record AgencyStandIns(Authority authority) {

  /** Returns the holders of the policy's contact post at this agency. */
  public Set<PersonId> contacts(String agency) {
    return contacts()
        .filter(appointment -> appointment.agency().equals(agency))
        .map(Appointment::person)
        .collect(Collectors.toUnmodifiableSet());
  }

  public Set<String> agenciesWithContacts() {
    return contacts().map(Appointment::agency).collect(Collectors.toUnmodifiableSet());
  }

  private Stream<Appointment> contacts() {
    return authority.framework().stream()
        .flatMap(framework -> framework.posts().values().stream())
        .filter(Post::inEvery)
        .flatMap(
            post ->
                authority.appointments().to(new HoldsPost(post.id()), authority.day()).stream());
  }

  /**
   * Returns whether the agency has its own members on a body. Business unit staff and scrutineers
   * represent no agency.
   */
  public boolean hasMembersOn(String agency, Body body, Register register) {
    SeatResolver seating = new SeatResolver(register, body, authority.appointments());
    return body.seats().stream()
        .flatMap(seat -> seating.holders(seat, authority.day()))
        .anyMatch(
            appointment ->
                appointment.agency().equals(agency)
                    && authority.partnershipWidePost(appointment.person()).isEmpty());
  }
}
