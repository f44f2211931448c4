package org.candour.domain.quorum.vote;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.candour.domain.body.Seat;
import org.candour.domain.rule.Sentence;

/**
 * Unanimity: every seat in the electorate must vote in favour. An absence is not a vote in favour.
 */
public record AllAye(Electorate electorate) implements Voting {
  @Override
  public VoteVerdict evaluate(Poll poll) {
    Tally tally = Tally.of(electorate, poll);
    List<Seat> all = electorate.of(poll.seats());
    List<String> without = seatsWithoutAye(all, tally);
    boolean carried = without.isEmpty() && !all.isEmpty();
    String message =
        carried
            ? "Carried: all " + all.size() + " " + electorate.label() + " voted in favour."
            : "Not carried: all "
                + all.size()
                + " "
                + electorate.label()
                + " must vote in favour. "
                + tally.summary()
                + " Did not vote in favour: "
                + Sentence.and(without)
                + ".";
    return tally.verdict(
        carried ? VoteVerdict.State.CARRIED : VoteVerdict.State.NOT_CARRIED, message);
  }

  private static List<String> seatsWithoutAye(List<Seat> all, Tally tally) {
    Set<String> ayes =
        tally.cast().values().stream()
            .filter(c -> c.ballot() == Ballot.AYE)
            .map(CountedVote::seat)
            .collect(Collectors.toSet());
    return all.stream().filter(seat -> !ayes.contains(seat.id())).map(Seat::name).toList();
  }

  @Override
  public String displayText() {
    return "All " + electorate.describe() + " must vote in favour, including any who are absent.";
  }
}
