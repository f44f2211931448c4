package org.candour.domain.quorum.vote;

import static org.candour.domain.quorum.AttendeeFixtures.inSeat;
import static org.candour.domain.quorum.AttendeeFixtures.remote;
import static org.candour.domain.quorum.vote.Ballot.AYE;
import static org.candour.domain.quorum.vote.Ballot.NO;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.domain.body.Attendee;
import org.candour.domain.criteria.Facts;
import org.candour.domain.quorum.VotingScenario;
import org.candour.domain.quorum.vote.CastingVote.How;
import org.candour.domain.quorum.vote.VoteVerdict.State;
import org.candour.domain.rule.Reason;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

@DisplayName("At a tie the chair settles it, but not on financial business")
class CastingVoteTest {
  private final Attendee chair = inSeat("chair");
  private final Attendee police = inSeat("police");
  private final VotingScenario tie =
      VotingScenario.of(chair, police).votes(chair, NO).votes(police, AYE);

  private static Voting rule(How how) {
    return new CastingVote(
        Electorate.members(), how, Map.of("financial", "financial business"), Optional.empty());
  }

  private VoteVerdict evaluate(
      VotingScenario table, How how, Optional<Attendee> chairs, String business) {
    return rule(how)
        .evaluate(
            new Poll(
                table.seats(),
                table.present(),
                table.votes(),
                chairs.map(Attendee::person),
                Optional.of(business),
                Facts.none()));
  }

  private VotingScenario casting(Attendee by, Ballot ballot) {
    return tie.cast(Vote.casting(by.person(), ballot));
  }

  @Nested
  class By_a_second_vote {
    @Test
    void the_chair_carries_what_they_voted_against_as_a_member() {
      VoteVerdict verdict =
          evaluate(casting(chair, AYE), How.SECOND_VOTE, Optional.of(chair), "ordinary");
      assertEquals(State.CARRIED, verdict.state());
      assertEquals(
          "Carried: 1 for, 1 against, a tie, settled by the chair's casting vote.",
          verdict.message());
      assertEquals(List.of(), verdict.refused());
    }

    @Test
    void or_defeats_it() {
      assertEquals(
          State.NOT_CARRIED,
          evaluate(casting(chair, NO), How.SECOND_VOTE, Optional.of(chair), "ordinary").state());
    }

    @Test
    void until_it_is_given_nothing_is_carried() {
      VoteVerdict verdict = evaluate(tie, How.SECOND_VOTE, Optional.of(chair), "ordinary");
      assertEquals(State.NOT_CARRIED, verdict.state());
      assertEquals(
          "Not carried: 1 for, 1 against, a tie. The chair has not used their casting vote.",
          verdict.message());
    }

    @Test
    void only_the_chair_has_one() {
      VoteVerdict verdict =
          evaluate(casting(police, AYE), How.SECOND_VOTE, Optional.of(chair), "ordinary");
      assertEquals(State.NOT_CARRIED, verdict.state());
      assertEquals(
          List.of("Only the chair has a casting vote."),
          verdict.refused().stream().map(Reason::message).toList());
    }

    @Test
    void there_is_none_without_a_tie() {
      VoteVerdict verdict =
          evaluate(
              casting(chair, AYE).votes(chair, AYE).cast(Vote.casting(chair.person(), NO)),
              How.SECOND_VOTE,
              Optional.of(chair),
              "ordinary");
      assertEquals(State.CARRIED, verdict.state());
      assertEquals(
          "There is no tie, so there is no casting vote.", verdict.refused().get(0).message());
    }

    @Test
    void there_is_none_until_the_chair_is_recorded() {
      assertEquals(
          State.NOT_CARRIED,
          evaluate(casting(chair, AYE), How.SECOND_VOTE, Optional.empty(), "ordinary").state());
    }
  }

  @Nested
  class By_their_own_vote {
    @Test
    void the_side_of_the_chair_wins() {
      assertEquals(
          State.CARRIED, evaluate(tie, How.OWN_VOTE, Optional.of(police), "ordinary").state());
      assertEquals(
          State.NOT_CARRIED, evaluate(tie, How.OWN_VOTE, Optional.of(chair), "ordinary").state());
    }

    @Test
    void a_second_vote_is_refused() {
      assertEquals(
          "The chair's own vote settles a tie; there is no second one.",
          evaluate(casting(chair, AYE), How.OWN_VOTE, Optional.of(chair), "ordinary")
              .refused()
              .get(0)
              .message());
    }
  }

  @Test
  void a_chair_who_must_vote_in_the_room_has_none_from_elsewhere() {
    Voting inTheRoom =
        new CastingVote(
            Electorate.members().inTheRoom(), How.SECOND_VOTE, Map.of(), Optional.empty());
    Attendee away = remote(inSeat("leader"));
    VotingScenario table = tie.with(away).cast(Vote.casting(away.person(), AYE));
    VoteVerdict verdict =
        inTheRoom.evaluate(
            new Poll(
                table.seats(),
                table.present(),
                table.votes(),
                Optional.of(away.person()),
                Optional.empty(),
                Facts.none()));
    assertEquals(State.NOT_CARRIED, verdict.state());
    assertTrue(verdict.message().endsWith("The chair is not in the room."));
  }

  @Test
  void where_the_rule_gives_none_it_is_refused() {
    VoteVerdict verdict =
        casting(chair, AYE).evaluate(new Majority(Electorate.members(), Majority.Among.VOTING));
    assertEquals(State.NOT_CARRIED, verdict.state());
    assertEquals("There is no casting vote in this group.", verdict.refused().get(0).message());
  }
}
