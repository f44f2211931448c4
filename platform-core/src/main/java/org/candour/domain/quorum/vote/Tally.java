package org.candour.domain.quorum.vote;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.domain.body.Attendee;
import org.candour.domain.quorum.Headcount;
import org.candour.domain.rule.Reason;
import org.candour.domain.rule.Sentence;
import org.candour.domain.tenancy.PersonId;

/** The count of one poll: who may vote, how they voted and which votes were refused. */
record Tally(Headcount counted, Map<PersonId, CountedVote> cast, List<Reason> refused) {

  static Tally of(Electorate electorate, Poll poll) {
    Headcount counted = electorate.among(poll.present());
    Map<PersonId, CountedVote> cast = new LinkedHashMap<>();
    List<Reason> refused = new ArrayList<>();
    for (Vote vote : poll.votes()) {
      Optional<Reason> reason = new VoteValidator(counted, poll).validate(vote, cast.keySet());
      reason.ifPresent(refused::add);
      if (reason.isEmpty()) {
        cast.put(
            vote.person(),
            new CountedVote(vote.person(), name(poll, vote), vote.seat(), vote.ballot()));
      }
    }
    return new Tally(counted, cast, refused);
  }

  private static String name(Poll poll, Vote vote) {
    return poll.present().stream()
        .filter(attendee -> attendee.person().equals(vote.person()))
        .map(Attendee::shownAs)
        .findFirst()
        .orElseGet(vote.person()::value);
  }

  int count(Ballot ballot) {
    return (int) cast.values().stream().filter(c -> c.ballot() == ballot).count();
  }

  List<String> names(Ballot ballot) {
    return cast.values().stream()
        .filter(c -> c.ballot() == ballot)
        .map(CountedVote::shownAs)
        .toList();
  }

  List<String> notVoted() {
    return Headcount.names(
        counted.heads().stream()
            .filter(countedPerson -> !cast.containsKey(countedPerson.seats().get(0).person())));
  }

  /** Summarises the count, such as "3 for, 1 against (A Name), 1 abstained." */
  String summary() {
    List<String> against = names(Ballot.NO);
    String opponents = against.isEmpty() ? "" : " (" + Sentence.and(against) + ")";
    int abstained = count(Ballot.ABSTAIN);
    return count(Ballot.AYE)
        + " for, "
        + against.size()
        + " against"
        + opponents
        + (abstained == 0 ? "" : ", " + abstained + " abstained")
        + ".";
  }

  VoteVerdict verdict(VoteVerdict.State state, String message) {
    return new VoteVerdict(state, message, List.copyOf(cast.values()), notVoted(), refused);
  }
}
