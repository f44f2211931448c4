package org.candour.domain.quorum.vote;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.domain.quorum.AttendeeFixtures.inSeat;

import java.util.ArrayList;
import java.util.List;
import org.candour.domain.body.Attendee;
import org.candour.domain.quorum.vote.Majority.Among;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The votes stored with a decision")
class RecordedVotesTest {
  private static final List<Attendee> PRESENT = List.of(inSeat("council"), inSeat("police"));
  private static final Voting AGREEMENT = new Unanimity(Electorate.members());

  private static RecordedVotes votes(Voting rule, Ballot... ballots) {
    List<Vote> votes = new ArrayList<>();
    for (Ballot ballot : ballots) {
      Attendee voter = PRESENT.get(votes.size());
      votes.add(new Vote(voter.person(), voter.seat().orElseThrow(), ballot));
    }
    return RecordedVotes.of(votes, PRESENT, rule);
  }

  @Test
  void give_no_count_where_only_dissent_was_asked_for() {
    RecordedVotes agreed = votes(AGREEMENT, Ballot.AYE, Ballot.AYE);
    assertThat(agreed.summary()).isEqualTo("Agreed");
    assertThat(agreed.restate("Agreed by all present: 2 for, 0 against."))
        .isEqualTo("Agreed by all present.");

    RecordedVotes opposed = votes(VotingNotSet.silent(), Ballot.AYE, Ballot.NO);
    assertThat(opposed.summary()).isEqualTo("1 disagreed");
    assertThat(opposed.restate("Not set. Recorded: 1 for, 1 against (Inspector (Police))."))
        .isEqualTo("Not set.");
  }

  @Test
  void give_the_count_that_someone_entered() {
    assertThat(
            List.of(
                votes(new Majority(Electorate.members(), Among.PRESENT), Ballot.AYE, Ballot.AYE),
                votes(VotingNotSet.silent(), Ballot.AYE, Ballot.AYE),
                votes(AGREEMENT, Ballot.AYE, Ballot.ABSTAIN),
                votes(AGREEMENT, Ballot.AYE)))
        .extracting(RecordedVotes::summary)
        .containsExactly(
            "2 for, 0 against, 0 abstained",
            "2 for, 0 against, 0 abstained",
            "1 for, 0 against, 1 abstained",
            "1 for, 0 against, 0 abstained");
  }
}
