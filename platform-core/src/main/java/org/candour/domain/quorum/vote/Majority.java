package org.candour.domain.quorum.vote;

import org.candour.domain.rule.Sentence;

/**
 * A simple majority: more than half vote in favour.
 *
 * @param among the base of the majority
 */
public record Majority(Electorate electorate, Among among) implements Voting {

  /** The base of the majority. */
  public enum Among {
    /** Those voting for or against; abstentions are ignored. */
    VOTING("of those voting"),
    /** Those present who may vote; abstentions count against. */
    PRESENT("of the voting members present"),
    /** The whole membership; abstentions and absences count against. */
    ELECTORATE("of the membership");

    private final String displayText;

    Among(String text) {
      this.displayText = text;
    }

    String displayText() {
      return displayText;
    }
  }

  @Override
  public VoteVerdict evaluate(Poll poll) {
    Tally tally = Tally.of(electorate, poll);
    int ayes = tally.count(Ballot.AYE);
    int noes = tally.count(Ballot.NO);
    int all = base(poll, tally);
    boolean carried = ayes * 2 > all;
    String tie = !carried && ayes == noes && ayes > 0 ? " It is a tie." : "";
    return tally.verdict(
        carried ? VoteVerdict.State.CARRIED : VoteVerdict.State.NOT_CARRIED,
        (carried ? "Carried: " : "Not carried: ") + tally.summary() + tie + needed(all));
  }

  private int base(Poll poll, Tally tally) {
    return switch (among) {
      case VOTING -> tally.count(Ballot.AYE) + tally.count(Ballot.NO);
      case PRESENT -> tally.counted().heads().size();
      case ELECTORATE -> electorate.of(poll.seats()).stream().mapToInt(seat -> seat.places()).sum();
    };
  }

  private String needed(int all) {
    return all == 0
        ? " No votes have been recorded."
        : " Needed: more than half "
            + among.displayText
            + ", so "
            + (all / 2 + 1)
            + " of "
            + all
            + ".";
  }

  @Override
  public String displayText() {
    return Sentence.capitalise(electorate.describe())
        + " vote; more than half "
        + among.displayText
        + " decides.";
  }
}
