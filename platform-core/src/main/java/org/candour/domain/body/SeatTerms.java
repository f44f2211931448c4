package org.candour.domain.body;

import java.util.Optional;
import org.candour.domain.storage.Stored;

/**
 * A seat's effect on quorum and voting, stored with the attendance so that a decision can be
 * verified on its own.
 *
 * @param agency the agency that owns the seat, if any
 * @param places how many people may fill the seat at once
 */
@Stored
public record SeatTerms(
    String name, Optional<String> agency, int places, boolean counts, boolean votes) {

  /** Returns the terms for an attendee without a seat. */
  public static SeatTerms none() {
    return new SeatTerms("not a member", Optional.empty(), 0, false, false);
  }

  /**
   * Returns whether the seat counts towards the quorum or carries a vote. Otherwise its holder only
   * sits with the members.
   */
  public boolean countsOrVotes() {
    return counts || votes;
  }
}
