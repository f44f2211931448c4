package org.candour.domain.quorum.vote;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.domain.body.Attendee;
import org.candour.domain.body.MeetingMode;
import org.candour.domain.criteria.Answer;
import org.candour.domain.criteria.Criterion;
import org.candour.domain.criteria.Facts;
import org.candour.domain.rule.Reason;
import org.candour.domain.rule.Sentence;
import org.candour.domain.tenancy.PersonId;

/**
 * A majority of those voting, with the chair breaking a tie.
 *
 * @param how whether the chair has a second vote or their own vote decides
 * @param notOn the kinds of business with no casting vote, with their names
 * @param onlyWhen the cases in which there is a casting vote; empty means all
 */
public record CastingVote(
    Electorate electorate, How how, Map<String, String> notOn, Optional<Criterion> onlyWhen)
    implements Voting {
  public CastingVote {
    notOn = Map.copyOf(notOn);
  }

  /** How the chair breaks a tie. "Casting vote" in a source document can mean either. */
  public enum How {
    SECOND_VOTE,
    OWN_VOTE
  }

  @Override
  public VoteVerdict evaluate(Poll poll) {
    List<Vote> plain = poll.votes().stream().filter(vote -> !vote.settlesTie()).toList();
    List<Vote> casting = poll.votes().stream().filter(Vote::settlesTie).toList();
    VoteVerdict first =
        new Majority(electorate, Majority.Among.VOTING).evaluate(poll.withVotes(plain));
    if (!isTie(first)) {
      return withRefusedVotes(first, casting, "There is no tie, so there is no casting vote.");
    }
    Optional<String> none = whyNoCastingVote(poll);
    return none.isPresent()
        ? withRefusedVotes(withExplanation(first, none.get()), casting, none.get())
        : breakTie(poll, first, casting);
  }

  /** Returns whether the chair has a second vote on a tie, for this business and these facts. */
  public boolean givesSecondVote(Optional<String> business, Facts facts) {
    return how == How.SECOND_VOTE
        && business.map(notOn::get).isEmpty()
        && whyNotInCase(facts).isEmpty();
  }

  /** Explains why these facts rule out a casting vote; empty if they do not. */
  private Optional<String> whyNotInCase(Facts facts) {
    return onlyWhen
        .filter(c -> !c.readsErased(facts))
        .map(c -> c.evaluate(facts))
        .filter(found -> found.answer() != Answer.YES)
        .map(
            found ->
                found.answer() == Answer.NO
                    ? "The chair has no casting vote in this case, because " + found.why() + "."
                    : "It is not yet known whether the chair has a casting vote, because "
                        + found.why()
                        + ".");
  }

  private static boolean isTie(VoteVerdict verdict) {
    return count(verdict, Ballot.AYE) > 0
        && count(verdict, Ballot.AYE) == count(verdict, Ballot.NO);
  }

  private static long count(VoteVerdict verdict, Ballot ballot) {
    return verdict.cast().stream().filter(c -> c.ballot() == ballot).count();
  }

  /** Explains why there is no casting vote on this item; empty if there is one. */
  private Optional<String> whyNoCastingVote(Poll poll) {
    Optional<String> business = poll.business().map(notOn::get);
    if (business.isPresent()) {
      return Optional.of("The chair has no casting vote on " + business.get() + ".");
    }
    Optional<String> notHere = whyNotInCase(poll.facts());
    if (notHere.isPresent()) {
      return notHere;
    }
    if (poll.chair().isEmpty()) {
      return Optional.of("No chair is recorded, so there is no casting vote.");
    }
    if (poll.present().stream().anyMatch(attendee -> canCast(attendee, poll.chair().get()))) {
      return Optional.empty();
    }
    return Optional.of(
        "The chair is not " + (electorate.inRoomOnly() ? "in the room" : "present") + ".");
  }

  private boolean canCast(Attendee attendee, PersonId chair) {
    return attendee.person().equals(chair)
        && !(electorate.inRoomOnly() && attendee.mode() == MeetingMode.REMOTE);
  }

  private VoteVerdict breakTie(Poll poll, VoteVerdict first, List<Vote> casting) {
    PersonId chair = poll.chair().orElseThrow();
    List<Vote> others = casting.stream().filter(vote -> !vote.person().equals(chair)).toList();
    Optional<Ballot> ballot =
        how == How.OWN_VOTE
            ? first.cast().stream()
                .filter(c -> c.person().equals(chair))
                .map(CountedVote::ballot)
                .findFirst()
            : casting.stream()
                .filter(vote -> vote.person().equals(chair))
                .map(Vote::ballot)
                .findFirst();
    VoteVerdict.State state =
        ballot.equals(Optional.of(Ballot.AYE))
            ? VoteVerdict.State.CARRIED
            : VoteVerdict.State.NOT_CARRIED;
    return withRefusedVotes(
        new VoteVerdict(
            state, explain(first, state, ballot), first.cast(), first.notVoted(), first.refused()),
        how == How.OWN_VOTE ? casting : others,
        how == How.OWN_VOTE
            ? "The chair's own vote settles a tie; there is no second one."
            : "Only the chair has a casting vote.");
  }

  private String explain(VoteVerdict first, VoteVerdict.State state, Optional<Ballot> ballot) {
    String votes =
        count(first, Ballot.AYE) + " for, " + count(first, Ballot.NO) + " against, a tie";
    if (ballot.isEmpty() || ballot.get() == Ballot.ABSTAIN) {
      return "Not carried: " + votes + ". The chair has not used their casting vote.";
    }
    return (state == VoteVerdict.State.CARRIED ? "Carried: " : "Not carried: ")
        + votes
        + ", settled by the chair's "
        + (how == How.OWN_VOTE ? "own" : "casting")
        + " vote.";
  }

  private static VoteVerdict withRefusedVotes(VoteVerdict verdict, List<Vote> casting, String why) {
    List<Reason> refused = new ArrayList<>(verdict.refused());
    casting.forEach(vote -> refused.add(VoteValidator.ruleReason(why)));
    return new VoteVerdict(
        verdict.state(), verdict.message(), verdict.cast(), verdict.notVoted(), refused);
  }

  private static VoteVerdict withExplanation(VoteVerdict verdict, String why) {
    return new VoteVerdict(
        verdict.state(),
        verdict.message() + " " + why,
        verdict.cast(),
        verdict.notVoted(),
        verdict.refused());
  }

  @Override
  public String displayText() {
    String except =
        notOn.isEmpty()
            ? ""
            : ", but not on " + Sentence.or(notOn.values().stream().sorted().toList());
    return Sentence.capitalise(electorate.describe())
        + " vote; a simple majority of those voting decides. In a tie, the chair "
        + (how == How.OWN_VOTE ? "decides by their own vote" : "has a casting vote")
        + except
        + (onlyWhen.isPresent() ? ", and in some cases only" : "")
        + ".";
  }
}
