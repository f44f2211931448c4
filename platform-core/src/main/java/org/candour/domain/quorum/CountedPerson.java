package org.candour.domain.quorum;

import java.util.List;
import java.util.Optional;
import org.candour.domain.body.Attendee;

/** A person who counts, with all the seats they occupy. */
public record CountedPerson(List<Attendee> seats) {
  public CountedPerson {
    seats = List.copyOf(seats);
  }

  String name() {
    return seats.get(0).shownAs();
  }

  /** Returns the agency they represent. */
  Optional<String> agency() {
    return seats.stream().flatMap(seat -> seat.agency().stream()).findFirst();
  }

  boolean belongsTo(QuorumParty party) {
    return seats.stream().anyMatch(party::includes);
  }
}
