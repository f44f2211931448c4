package org.candour.domain.quorum.vote;

import org.candour.domain.storage.Stored;
import org.candour.domain.tenancy.PersonId;

/** A vote as submitted, with the voter and their seat. */
@Stored
public record Vote(PersonId person, String seat, Ballot ballot) {
  /** The pseudo seat id of the chair's second vote. No real seat has this id. */
  static final String CASTING = "casting vote";

  /** Creates the chair's second vote, which breaks a tie if the rule allows one. */
  public static Vote casting(PersonId chair, Ballot ballot) {
    return new Vote(chair, CASTING, ballot);
  }

  /** Returns whether this is the chair's second vote. */
  public boolean settlesTie() {
    return seat.equals(CASTING);
  }
}
