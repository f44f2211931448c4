package org.candour.domain.quorum.vote;

import java.util.List;
import java.util.Optional;
import org.candour.domain.body.Attendee;
import org.candour.domain.body.MeetingMode;
import org.candour.domain.body.Seat;
import org.candour.domain.quorum.Headcount;

/**
 * Who may vote: the holders of voting seats, optionally only those with a tag.
 *
 * @param label a plural for use in sentences, such as "responsible authorities" or "members"
 * @param inRoomOnly whether the votes of remote attendees are ignored
 */
public record Electorate(Optional<String> seatTag, String label, boolean inRoomOnly) {

  /** Returns all voting members, including remote ones. */
  public static Electorate members() {
    return new Electorate(Optional.empty(), "members", false);
  }

  /** Returns the voting seats with this tag. */
  public static Electorate seats(String tag, String label) {
    return new Electorate(Optional.of(tag), label, false);
  }

  /** Returns a copy restricted to those in the room. */
  public Electorate inTheRoom() {
    return new Electorate(seatTag, label, true);
  }

  /** Filters these seats to those in the electorate. */
  public List<Seat> of(List<Seat> seats) {
    return seats.stream()
        .filter(Seat::votes)
        .filter(seat -> seatTag.map(seat.tags()::contains).orElse(true))
        .toList();
  }

  /** Returns the attendees who have a vote, and why the others have none. */
  public Headcount among(List<Attendee> present) {
    return Headcount.of(present, this::refusal);
  }

  private Optional<String> refusal(Attendee attendee) {
    if (!attendee.terms().votes() || !seatTag.map(attendee.seatTags()::contains).orElse(true)) {
      return Optional.of("has no vote: only " + label + " vote on this");
    }
    return inRoomOnly && attendee.mode() == MeetingMode.REMOTE
        ? Optional.of("is not attending in person, so their vote is not recorded")
        : Optional.empty();
  }

  String describe() {
    return label + (inRoomOnly ? " in the room" : "");
  }
}
