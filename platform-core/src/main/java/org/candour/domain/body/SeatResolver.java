package org.candour.domain.body;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.candour.domain.body.appointment.Appointment;
import org.candour.domain.body.appointment.Appointments;
import org.candour.domain.criteria.Answer;
import org.candour.domain.criteria.Facts;
import org.candour.domain.rule.Sentence;
import org.candour.domain.tenancy.PersonId;

/**
 * Determines which seats of a body a person may take for a case on a given day.
 *
 * <p>A person qualifies through a post that carries the seat, as its named member, or as its named
 * deputy if the seat allows one. An agency's seat can be taken only by that agency's own people.
 */
public record SeatResolver(Register register, Body body, Appointments appointments) {

  /**
   * Returns the seats the person may take.
   *
   * @param shownAs the person's display name, used in the explanation
   */
  public SeatingResult of(PersonId person, String shownAs, LocalDate day, Facts facts) {
    List<SeatOffer> offers = new ArrayList<>();
    List<String> whyNot = new ArrayList<>();
    Set<String> agencies = appointments.agenciesOf(person, day);
    List<Appointment> held = appointments.heldBy(person, day);
    for (Seat seat : body.seats()) {
      List<SeatClaim> claims = SeatClaim.on(body, seat, held);
      SeatRefusal why = new SeatRefusal(seat, register);
      Optional<SeatOffer> offer = offer(claims, why);
      if (offer.isPresent() && seat.exists(facts) == Answer.YES) {
        offers.add(offer.get());
      } else {
        why.reason(facts, claims, agencies).ifPresent(whyNot::add);
      }
    }
    return new SeatingResult(offers, whyNot, explain(shownAs, offers, whyNot));
  }

  /** Returns whether {@link #of} would offer a seat, without composing its explanations. */
  public boolean isSeated(PersonId person, LocalDate day, Facts facts) {
    return carriedBy(person, day).stream().anyMatch(seat -> seat.exists(facts) == Answer.YES);
  }

  /**
   * Returns the seats that a person's appointments carry on a day, whether or not they exist for a
   * particular case.
   */
  public List<Seat> carriedBy(PersonId person, LocalDate day) {
    List<Appointment> held = appointments.heldBy(person, day);
    return held.isEmpty()
        ? List.of()
        : body.seats().stream()
            .filter(
                seat ->
                    SeatClaim.on(body, seat, held).stream()
                        .anyMatch(claim -> claim.refusal(seat.name()).isEmpty()))
            .toList();
  }

  /** Returns the number of members on a day for each seat that exists for the case. */
  public Map<String, Integer> filled(LocalDate day, Facts facts) {
    Map<String, Integer> filled = new LinkedHashMap<>();
    body.seatsFor(facts).forEach(seat -> filled.put(seat.id(), members(seat, day)));
    return filled;
  }

  /** Returns the number of members of a seat on a day, capped at its number of places. */
  public int members(Seat seat, LocalDate day) {
    long people = holders(seat, day).map(Appointment::person).distinct().count();
    return (int) Math.min(people, seat.places());
  }

  /** Returns the appointments through which people are members of a seat on a day. */
  public Stream<Appointment> holders(Seat seat, LocalDate day) {
    return SeatClaim.ofMembers(body, seat, appointments, day).stream()
        .filter(claim -> claim.refusal(seat.name()).isEmpty())
        .map(SeatClaim::by);
  }

  private static Optional<SeatOffer> offer(List<SeatClaim> claims, SeatRefusal why) {
    return claims.stream()
        .filter(claim -> claim.refusal(why.name()).isEmpty())
        .map(SeatClaim::offer)
        .findFirst();
  }

  private String explain(String shownAs, List<SeatOffer> offers, List<String> whyNot) {
    if (!offers.isEmpty()) {
      List<String> seats =
          offers.stream().map(o -> o.seat().name() + " as " + o.as().displayText()).toList();
      return shownAs + " can attend for: " + Sentence.and(seats) + ".";
    }
    String why = whyNot.isEmpty() ? "" : ": " + String.join("; ", whyNot);
    return shownAs + " is not a member of the " + body.name() + " for this case" + why + ".";
  }
}
