package org.candour.domain.quorum;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.domain.body.Attendee;
import org.candour.domain.body.Seat;
import org.candour.domain.body.SeatFixture;
import org.candour.domain.criteria.Facts;
import org.candour.domain.quorum.vote.Ballot;
import org.candour.domain.quorum.vote.Poll;
import org.candour.domain.quorum.vote.Vote;
import org.candour.domain.quorum.vote.VoteVerdict;
import org.candour.domain.quorum.vote.Voting;

/** Test fixture: a body with one seat per person, its attendees and their votes. */
public record VotingScenario(List<Seat> seats, List<Attendee> present, List<Vote> votes) {

  /** Creates a body of these members, all present. */
  public static VotingScenario of(Attendee... members) {
    List<Seat> seats = Stream.of(members).flatMap(attendee -> seat(attendee).stream()).toList();
    return new VotingScenario(seats, List.of(members), List.of());
  }

  public VotingScenario without(Attendee absent) {
    return new VotingScenario(
        seats, present.stream().filter(attendee -> !attendee.equals(absent)).toList(), votes);
  }

  public VotingScenario with(Attendee other) {
    return new VotingScenario(
        seats, Stream.concat(present.stream(), Stream.of(other)).toList(), votes);
  }

  public VotingScenario votes(Attendee attendee, Ballot ballot) {
    return silent(attendee)
        .cast(new Vote(attendee.person(), attendee.seat().orElse("none"), ballot));
  }

  public VotingScenario silent(Attendee attendee) {
    Optional<String> seat = attendee.seat();
    return new VotingScenario(
        seats,
        present,
        votes.stream()
            .filter(
                v -> !v.person().equals(attendee.person()) || !seat.equals(Optional.of(v.seat())))
            .toList());
  }

  public VotingScenario all(Ballot ballot) {
    VotingScenario table = this;
    for (Attendee attendee : present) {
      table = table.votes(attendee, ballot);
    }
    return table;
  }

  public VotingScenario cast(Vote vote) {
    return new VotingScenario(
        seats, present, Stream.concat(votes.stream(), Stream.of(vote)).toList());
  }

  public VoteVerdict evaluate(Voting voting) {
    return voting.evaluate(
        new Poll(seats, present, votes, Optional.empty(), Optional.empty(), Facts.none()));
  }

  private static Optional<Seat> seat(Attendee attendee) {
    return attendee
        .seat()
        .map(
            id ->
                SeatFixture.of(
                    id,
                    attendee.terms().name(),
                    attendee.terms().agency(),
                    List.of(),
                    attendee.terms().places(),
                    Optional.empty(),
                    attendee.seatTags(),
                    true,
                    attendee.terms().counts(),
                    attendee.terms().votes()));
  }
}
