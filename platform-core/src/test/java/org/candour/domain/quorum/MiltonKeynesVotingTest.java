package org.candour.domain.quorum;

import static org.candour.domain.quorum.AttendeeFixtures.inSeat;
import static org.candour.domain.quorum.AttendeeFixtures.remote;
import static org.candour.domain.quorum.vote.Ballot.AYE;
import static org.candour.domain.quorum.vote.Ballot.NO;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.candour.domain.body.Attendee;
import org.candour.domain.quorum.vote.AllAye;
import org.candour.domain.quorum.vote.Electorate;
import org.candour.domain.quorum.vote.Majority;
import org.candour.domain.quorum.vote.Majority.Among;
import org.candour.domain.quorum.vote.VoteVerdict;
import org.candour.domain.quorum.vote.VoteVerdict.State;
import org.candour.domain.quorum.vote.Voting;
import org.candour.domain.rule.Reason;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

@DisplayName("Milton Keynes: who votes and what carries")
class MiltonKeynesVotingTest {

  @Nested
  @DisplayName(
      "At the community safety partnership only responsible authorities vote (MK-C-03, 04)")
  class Community_safety_partnership {
    private static final String RA = "responsible-authority";
    private final Attendee police = inSeat("police", RA);
    private final Attendee council = inSeat("council", RA);
    private final Attendee health = inSeat("health", RA);
    private final Attendee fire = inSeat("fire", RA);
    private final Attendee probation = inSeat("probation", RA);
    private final Attendee cabinetMember = inSeat("cabinet member");
    private final Attendee parish = inSeat("parish councillor");

    private final Electorate authorities = Electorate.seats(RA, "responsible authorities");
    private final Voting ordinary = new Majority(authorities, Among.PRESENT);
    private final Voting financial = new AllAye(authorities);
    private final VotingScenario table =
        VotingScenario.of(police, council, health, fire, probation, cabinetMember, parish);
    private final VotingScenario fourAyes =
        table
            .without(probation)
            .votes(police, AYE)
            .votes(council, AYE)
            .votes(health, AYE)
            .votes(fire, AYE);

    @Test
    void a_financial_item_fails_with_four_ayes_and_one_absent() {
      VoteVerdict verdict = fourAyes.evaluate(financial);
      assertEquals(State.NOT_CARRIED, verdict.state());
      assertEquals(
          "Not carried: all 5 responsible authorities must vote in favour. 4 for, 0"
              + " against. Did not vote in favour: probation.",
          verdict.message());
    }

    @Test
    void the_vote_of_the_cabinet_member_in_the_chair_is_refused() {
      VoteVerdict verdict = fourAyes.votes(cabinetMember, AYE).evaluate(ordinary);
      Reason refused = verdict.refused().get(0);
      assertEquals(
          "Member of cabinet member has no vote: only responsible authorities vote on this.",
          refused.message());
      assertEquals(Reason.Kind.RULE, refused.kind());
      assertEquals(4, verdict.cast().size());
    }

    @Test
    void the_description_says_that_absent_members_have_not_voted_for_it() {
      assertEquals(
          "All responsible authorities must vote in favour, including any who are absent.",
          financial.displayText());
    }
  }

  @Nested
  @DisplayName("At the health board core members vote, and in the room only (MK-C-06, 07)")
  class Health_board {
    private final Attendee leader = inSeat("leader", "councillor");
    private final Attendee health = inSeat("health");
    private final Attendee gp = inSeat("gp");
    private final Voting inTheRoom = new Majority(Electorate.members().inTheRoom(), Among.PRESENT);

    @Test
    void the_vote_of_a_member_who_joins_remotely_is_not_recorded() {
      VoteVerdict verdict =
          VotingScenario.of(leader, health, remote(gp))
              .votes(gp, NO)
              .votes(leader, AYE)
              .evaluate(inTheRoom);
      assertEquals(
          List.of("Member of gp is not attending in person, so their vote is not recorded."),
          verdict.refused().stream().map(Reason::message).toList());
      assertEquals(List.of(), verdict.dissent());
    }
  }
}
