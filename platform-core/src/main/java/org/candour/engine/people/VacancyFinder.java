package org.candour.engine.people;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.domain.body.Body;
import org.candour.domain.body.Register;
import org.candour.domain.body.Seat;
import org.candour.domain.body.SeatResolver;
import org.candour.domain.body.appointment.Appointments;
import org.candour.domain.body.appointment.Deputises;
import org.candour.domain.rule.Plural;
import org.candour.domain.rule.Sentence;

/** Finds a body's vacant seats on a day, including seats that apply only to some cases. */
public record VacancyFinder(
    Register register, Body body, Appointments appointments, LocalDate day) {
  public List<Vacancy> all() {
    return body.seats().stream()
        .flatMap(seat -> Stream.concat(member(seat).stream(), deputy(seat).stream()))
        .toList();
  }

  private Optional<Vacancy> member(Seat seat) {
    int here = new SeatResolver(register, body, appointments).members(seat, day);
    if (!seat.posts().isEmpty()) {
      return here > 0
          ? Optional.empty()
          : Optional.of(vacancy(seat, Vacancy.Kind.POST, 1, post(seat)));
    }
    int vacant = seat.places() - here;
    return vacant == 0
        ? Optional.empty()
        : Optional.of(vacancy(seat, Vacancy.Kind.PLACE, vacant, places(seat, vacant)));
  }

  private String post(Seat seat) {
    return seatOf(seat)
        + " is vacant: no one has the role of "
        + Sentence.or(seat.posts().stream().map(register::postName).toList())
        + ".";
  }

  private String places(Seat seat, int vacant) {
    if (seat.places() == 1) {
      return seatOf(seat) + " is vacant.";
    }
    return seatOf(seat)
        + " has "
        + seat.places()
        + " places, of which "
        + Plural.count(vacant, "is vacant.", "are vacant.");
  }

  private Optional<Vacancy> deputy(Seat seat) {
    boolean missing =
        seat.deputyNamed()
            && appointments.holding(new Deputises(body.id(), seat.id()), day).isEmpty();
    return missing
        ? Optional.of(vacancy(seat, Vacancy.Kind.DEPUTY, 1, seatOf(seat) + " has no named deputy."))
        : Optional.empty();
  }

  private String seatOf(Seat seat) {
    return "The place “" + seat.name() + "” on " + body.name();
  }

  private Vacancy vacancy(Seat seat, Vacancy.Kind kind, int places, String message) {
    return new Vacancy(body.id(), seat.id(), kind, places, body.ruleOf(seat), message);
  }
}
