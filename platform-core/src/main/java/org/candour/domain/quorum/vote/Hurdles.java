package org.candour.domain.quorum.vote;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.candour.domain.body.Attendee;
import org.candour.domain.body.Seat;
import org.candour.domain.rule.Sentence;

/**
 * A voting rule with several thresholds that must all be met, such as two thirds of the weight and
 * half of the people. Each person votes once, in one seat, with that seat's weight.
 *
 * @param weights the weight by seat; the default is 1
 * @param among the base of each share; absences count against only if it is the whole electorate
 */
public record Hurdles(
    Electorate electorate, Map<String, Integer> weights, Majority.Among among, List<Hurdle> hurdles)
    implements Voting {
  public Hurdles {
    weights = Map.copyOf(weights);
    hurdles = List.copyOf(hurdles);
  }

  /** A number of people in one seat. */
  private record SeatCount(String seat, Set<String> tags, int people) {}

  @Override
  public VoteVerdict evaluate(Poll poll) {
    Tally tally = Tally.of(electorate, poll);
    List<SeatCount> ayes = cast(tally, poll, List.of(Ballot.AYE));
    List<SeatCount> all = all(tally, poll);
    boolean carried = hurdles.stream().allMatch(h -> cleared(h, ayes, all));
    List<String> sentences = hurdles.stream().map(h -> explain(h, ayes, all)).toList();
    return tally.verdict(
        carried ? VoteVerdict.State.CARRIED : VoteVerdict.State.NOT_CARRIED,
        (carried ? "Carried: " : "Not carried: ")
            + tally.summary()
            + " "
            + String.join(" ", sentences));
  }

  private boolean cleared(Hurdle hurdle, List<SeatCount> ayes, List<SeatCount> all) {
    int base = sum(hurdle, all);
    return base > 0 && sum(hurdle, ayes) >= hurdle.bar().needed(base);
  }

  private String explain(Hurdle hurdle, List<SeatCount> ayes, List<SeatCount> all) {
    int base = sum(hurdle, all);
    return Sentence.capitalise(hurdle.measureText())
        + " in favour: "
        + sum(hurdle, ayes)
        + " of "
        + base
        + ", and "
        + Math.max(1, hurdle.bar().needed(base))
        + (cleared(hurdle, ayes, all) ? " was needed." : " is needed.");
  }

  /** Returns the hurdle's total if every seat were filled and present. */
  public int maximum(List<Seat> seats, Hurdle hurdle) {
    return sum(hurdle, electorate(seats));
  }

  private int sum(Hurdle hurdle, List<SeatCount> shares) {
    return shares.stream()
        .filter(share -> hurdle.of().includes(share.tags()))
        .mapToInt(share -> share.people() * (hurdle.byWeight() ? weight(share.seat()) : 1))
        .sum();
  }

  private int weight(String seat) {
    return weights.getOrDefault(seat, 1);
  }

  private List<SeatCount> all(Tally tally, Poll poll) {
    return switch (among) {
      case VOTING -> cast(tally, poll, List.of(Ballot.AYE, Ballot.NO));
      case PRESENT -> present(tally, poll);
      case ELECTORATE -> electorate(poll.seats());
    };
  }

  private List<SeatCount> electorate(List<Seat> seats) {
    return electorate.of(seats).stream()
        .map(seat -> new SeatCount(seat.id(), seat.tags(), seat.places()))
        .toList();
  }

  private static List<SeatCount> cast(Tally tally, Poll poll, List<Ballot> ballots) {
    return tally.cast().values().stream()
        .filter(cast -> ballots.contains(cast.ballot()))
        .map(cast -> new SeatCount(cast.seat(), tags(poll, cast.seat()), 1))
        .toList();
  }

  private static Set<String> tags(Poll poll, String seat) {
    return poll.present().stream()
        .filter(attendee -> attendee.seat().map(seat::equals).orElse(false))
        .map(Attendee::seatTags)
        .findFirst()
        .orElse(Set.of());
  }

  /** Counts those present: voters in the seat they voted in, and others in their first seat. */
  private static List<SeatCount> present(Tally tally, Poll poll) {
    Stream<SeatCount> silent =
        tally.counted().heads().stream()
            .map(counted -> counted.seats().get(0))
            .filter(attendee -> !tally.cast().containsKey(attendee.person()))
            .map(attendee -> new SeatCount(attendee.seat().orElse(""), attendee.seatTags(), 1));
    return Stream.concat(cast(tally, poll, List.of(Ballot.values())).stream(), silent).toList();
  }

  @Override
  public String displayText() {
    return Sentence.capitalise(electorate.describe())
        + " vote; needed: "
        + Sentence.and(hurdles.stream().map(Hurdle::displayText).toList())
        + ", "
        + among.displayText()
        + ".";
  }
}
