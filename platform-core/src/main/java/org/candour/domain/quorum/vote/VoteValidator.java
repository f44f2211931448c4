package org.candour.domain.quorum.vote;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.candour.domain.body.Attendee;
import org.candour.domain.quorum.Headcount;
import org.candour.domain.quorum.UncountedAttendee;
import org.candour.domain.rule.Reason;
import org.candour.domain.tenancy.PersonId;

/** Checks whether a vote may be cast and, if not, gives a reason that names the voter. */
record VoteValidator(Headcount counted, Poll poll) {

  Optional<Reason> validate(Vote vote, Set<PersonId> voted) {
    if (vote.settlesTie()) {
      return Optional.of(ruleReason("There is no casting vote in this group."));
    }
    List<Attendee> seats =
        poll.present().stream().filter(a -> a.person().equals(vote.person())).toList();
    if (seats.isEmpty()) {
      return Optional.of(
          Reason.integrity(
              "votes", describeSeat(vote) + " is from a person who is not recorded as present."));
    }
    String name = seats.get(0).shownAs();
    if (voted.contains(vote.person())) {
      return Optional.of(ruleReason(name + " has already voted. Each person has one vote."));
    }
    return isCountedInSeat(vote)
        ? Optional.empty()
        : Optional.of(ruleReason(explainRefusal(vote, seats)));
  }

  private String describeSeat(Vote vote) {
    return poll.seats().stream()
        .filter(seat -> seat.id().equals(vote.seat()))
        .findFirst()
        .map(seat -> "The vote for the place “" + seat.name() + "”")
        .orElse("A vote for a place that this group does not have for this case");
  }

  private boolean isCountedInSeat(Vote vote) {
    return counted.heads().stream()
        .flatMap(countedPerson -> countedPerson.seats().stream())
        .anyMatch(
            a -> a.person().equals(vote.person()) && a.seat().equals(Optional.of(vote.seat())));
  }

  private String explainRefusal(Vote vote, List<Attendee> seats) {
    return counted.notCounted().stream()
        .filter(out -> out.attendee().person().equals(vote.person()))
        .filter(out -> sits(out.attendee(), vote))
        .map(UncountedAttendee::message)
        .findFirst()
        .orElse(seats.get(0).shownAs() + " is not attending for the place they voted for.");
  }

  private static boolean sits(Attendee attendee, Vote vote) {
    return attendee.seat().isEmpty() || attendee.seat().equals(Optional.of(vote.seat()));
  }

  static Reason ruleReason(String message) {
    return new Reason(
        Reason.Kind.RULE, message, Optional.empty(), Optional.empty(), Optional.of("votes"));
  }
}
