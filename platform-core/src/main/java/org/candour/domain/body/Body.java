package org.candour.domain.body;

import java.util.List;
import java.util.Optional;
import org.candour.domain.body.appointment.Appointment;
import org.candour.domain.criteria.Answer;
import org.candour.domain.criteria.Facts;
import org.candour.domain.rule.Citation;
import org.candour.domain.rule.Rule;

/** A board, panel or group, with its seats and chair rule. A body may have several names. */
public record Body(
    String id,
    String name,
    List<String> aliases,
    List<Seat> seats,
    ChairRule chair,
    Citation cites,
    Optional<Rule> rule,
    Eligibility eligibility) {
  public Body {
    aliases = List.copyOf(aliases);
    seats = List.copyOf(seats);
  }

  /** Returns the seat's own rule, falling back to the body's. */
  public Optional<Rule> ruleOf(Seat seat) {
    return seat.rule().or(() -> rule);
  }

  /** Returns whether any of these appointments makes its holder the member who chairs. */
  public boolean isChairedThrough(List<Appointment> held) {
    return chair.member().filter(seat -> isFilledThrough(seat, held)).isPresent();
  }

  /**
   * Returns whether any of these appointments makes its holder a seat's member, and not its deputy.
   */
  public boolean isFilledThrough(Seat seat, List<Appointment> held) {
    return SeatClaim.on(this, seat, held).stream()
        .anyMatch(
            claim -> claim.as() == AttendanceClass.MEMBER && claim.refusal(seat.name()).isEmpty());
  }

  public Optional<Seat> seat(String seatId) {
    return seats.stream().filter(seat -> seat.id().equals(seatId)).findFirst();
  }

  /**
   * Returns the seats whose existence for a case has the given answer. {@code NOT_KNOWN} selects
   * those that depend on an unanswered fact.
   */
  public List<Seat> seatsFor(Facts facts, Answer exists) {
    return seats.stream().filter(seat -> seat.exists(facts) == exists).toList();
  }

  /** Returns the seats that definitely exist for a case. */
  public List<Seat> seatsFor(Facts facts) {
    return seatsFor(facts, Answer.YES);
  }
}
