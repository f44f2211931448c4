package org.candour.domain.body;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.candour.domain.body.appointment.Appointment;
import org.candour.domain.body.appointment.Appointments;
import org.candour.domain.body.appointment.Deputises;
import org.candour.domain.body.appointment.Holding;
import org.candour.domain.body.appointment.HoldsPost;
import org.candour.domain.body.appointment.HoldsSeat;

/** A candidate entitlement to a seat: an appointment that would give it, as member or as deputy. */
record SeatClaim(Seat seat, AttendanceClass as, Appointment by) {

  /** Returns the claims that the appointments make on a seat, members before deputies. */
  static List<SeatClaim> on(Body body, Seat seat, List<Appointment> held) {
    List<SeatClaim> claims = new ArrayList<>();
    for (Appointment appointment : held) {
      if (isMember(body, seat, appointment.holding())) {
        claims.add(new SeatClaim(seat, AttendanceClass.MEMBER, appointment));
      }
    }
    for (Appointment appointment : held) {
      if (appointment.holding() instanceof Deputises deputises
          && deputises.equals(new Deputises(body.id(), seat.id()))) {
        claims.add(new SeatClaim(seat, AttendanceClass.DEPUTY, appointment));
      }
    }
    return claims;
  }

  /** Returns the claims of all would-be members of a seat on the given day. */
  static List<SeatClaim> ofMembers(Body body, Seat seat, Appointments appointments, LocalDate day) {
    List<Appointment> held =
        new ArrayList<>(appointments.to(new HoldsSeat(body.id(), seat.id()), day));
    seat.posts().forEach(post -> held.addAll(appointments.to(new HoldsPost(post), day)));
    return on(body, seat, held);
  }

  private static boolean isMember(Body body, Seat seat, Holding holding) {
    return holding instanceof HoldsPost holds
        ? seat.posts().contains(holds.post())
        : holding.equals(new HoldsSeat(body.id(), seat.id()));
  }

  /** Returns the reason the claim is invalid regardless of the case, if any. */
  Optional<String> refusal(String seatName) {
    if (as == AttendanceClass.DEPUTY && !seat.deputyAllowed()) {
      return Optional.of(seatName + " cannot be filled by a deputy");
    }
    return seat.agency().map(agency -> !agency.equals(by.agency())).orElse(false)
        ? Optional.of(seatName + " can only be filled by that agency’s own staff")
        : Optional.empty();
  }

  SeatOffer offer() {
    return new SeatOffer(seat, as, by);
  }
}
