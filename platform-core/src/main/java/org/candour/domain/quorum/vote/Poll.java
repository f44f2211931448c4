package org.candour.domain.quorum.vote;

import java.util.List;
import java.util.Optional;
import org.candour.domain.body.Attendee;
import org.candour.domain.body.Seat;
import org.candour.domain.criteria.Facts;
import org.candour.domain.tenancy.PersonId;

/**
 * The input to a voting rule.
 *
 * @param seats the membership: the body's seats that apply to the case, filled or not
 * @param present the attendees for this item
 * @param chair the chair, if recorded
 * @param business the item's kind of business, if it has one
 * @param facts the facts of the item's case
 */
public record Poll(
    List<Seat> seats,
    List<Attendee> present,
    List<Vote> votes,
    Optional<PersonId> chair,
    Optional<String> business,
    Facts facts) {
  public Poll {
    seats = List.copyOf(seats);
    present = List.copyOf(present);
    votes = List.copyOf(votes);
  }

  Poll withVotes(List<Vote> others) {
    return new Poll(seats, present, others, chair, business, facts);
  }
}
