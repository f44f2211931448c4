package org.candour.engine.involved;

import java.util.Set;
import java.util.stream.Collectors;
import org.candour.body.Body;
import org.candour.body.Post;
import org.candour.body.Register;
import org.candour.body.Seating;
import org.candour.body.appointment.Appointment;
import org.candour.body.appointment.HoldsPost;
import org.candour.engine.ruling.Authority;
import org.candour.tenancy.PersonId;

/**
 * Who answers for an agency at a moment as long as no contact has been set for it in a case:
 * whoever holds the post that every agency is to have one of; where nobody does, its members of the
 * body that decides on the review; where there are none, everybody who holds something for it.
 */
public record StandIns(Authority authority) {

  /** Who holds the policy's contact post for this agency. */
  public Set<PersonId> contacts(String agency) {
    return authority.framework().stream()
        .flatMap(framework -> framework.posts().values().stream())
        .filter(Post::inEvery)
        .flatMap(post -> authority.held().to(new HoldsPost(post.id()), authority.day()).stream())
        .filter(held -> held.agency().equals(agency))
        .map(Appointment::person)
        .collect(Collectors.toUnmodifiableSet());
  }

  /**
   * Whether this agency has members of its own on a body. Whoever is there for the business unit,
   * or scrutinises, speaks for no agency.
   */
  public boolean sits(String agency, Body body, Register register) {
    Seating seating = new Seating(register, body, authority.held());
    return body.seats().stream()
        .flatMap(seat -> seating.holders(seat, authority.day()))
        .anyMatch(
            held -> held.agency().equals(agency) && authority.office(held.person()).isEmpty());
  }
}
