package org.candour.quorum;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.body.Attendee;
import org.candour.body.Seat;
import org.candour.quorum.vote.Ballot;
import org.candour.quorum.vote.Poll;
import org.candour.quorum.vote.Vote;
import org.candour.quorum.vote.VoteVerdict;
import org.candour.quorum.vote.Voting;

/** Test fixture: a body with one seat per person, its attendees and their votes. */
public record Table(List<Seat> seats, List<Attendee> present, List<Vote> votes) {

  /** Creates a body of these members, all present. */
  public static Table of(Attendee... members) {
    List<Seat> seats = Stream.of(members).flatMap(one -> seat(one).stream()).toList();
    return new Table(seats, List.of(members), List.of());
  }

  public Table without(Attendee absent) {
    return new Table(seats, present.stream().filter(one -> !one.equals(absent)).toList(), votes);
  }

  public Table with(Attendee other) {
    return new Table(seats, Stream.concat(present.stream(), Stream.of(other)).toList(), votes);
  }

  public Table votes(Attendee one, Ballot ballot) {
    return silent(one).cast(new Vote(one.person(), one.seat().orElse("none"), ballot));
  }

  public Table silent(Attendee one) {
    Optional<String> seat = one.seat();
    return new Table(
        seats,
        present,
        votes.stream()
            .filter(v -> !v.person().equals(one.person()) || !seat.equals(Optional.of(v.seat())))
            .toList());
  }

  public Table all(Ballot ballot) {
    Table table = this;
    for (Attendee one : present) {
      table = table.votes(one, ballot);
    }
    return table;
  }

  public Table cast(Vote vote) {
    return new Table(seats, present, Stream.concat(votes.stream(), Stream.of(vote)).toList());
  }

  public VoteVerdict judge(Voting voting) {
    return voting.judge(new Poll(seats, present, votes));
  }

  private static Optional<Seat> seat(Attendee one) {
    return one.seat()
        .map(
            id ->
                new Seat(
                    id,
                    one.terms().name(),
                    one.terms().agency(),
                    List.of(),
                    one.terms().places(),
                    Optional.empty(),
                    one.seatTags(),
                    true,
                    one.terms().counts(),
                    one.terms().votes()));
  }
}
