package org.candour.engine.meetings;

import java.util.List;
import org.candour.domain.body.Body;
import org.candour.domain.body.Seat;
import org.candour.domain.body.appointment.Appointment;
import org.candour.domain.body.appointment.Deputises;
import org.candour.domain.body.appointment.Holding;
import org.candour.domain.body.appointment.HoldsPost;
import org.candour.domain.body.appointment.HoldsSeat;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.validation.Authority;

/**
 * Determines who may record a body's meetings: the business unit and anyone eligible for a seat on
 * the body.
 */
public final class MeetingRecorders {
  private MeetingRecorders() {}

  /** Returns whether the person is one of them, counting seats that apply only to some cases. */
  public static boolean includes(PersonId person, String body, Authority authority) {
    List<Seat> seats =
        authority.framework().flatMap(f -> f.body(body)).map(Body::seats).orElse(List.of());
    return authority.isBusinessUnit(person)
        || authority.appointments().heldBy(person, authority.day()).stream()
            .map(Appointment::holding)
            .anyMatch(holding -> seats.stream().anyMatch(seat -> isOf(body, seat, holding)));
  }

  private static boolean isOf(String body, Seat seat, Holding holding) {
    return holding.equals(new HoldsSeat(body, seat.id()))
        || holding.equals(new Deputises(body, seat.id()))
        || (holding instanceof HoldsPost post && seat.posts().contains(post.post()));
  }

  /** Returns whether the person may raise an item for any body: a member of some body, or staff. */
  public static boolean canRaiseItems(PersonId person, Authority authority) {
    return authority.isScrutineer(person)
        || authority.framework().stream()
            .flatMap(framework -> framework.bodies().keySet().stream())
            .anyMatch(body -> includes(person, body, authority));
  }
}
