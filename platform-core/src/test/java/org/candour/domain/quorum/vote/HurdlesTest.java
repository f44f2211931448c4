package org.candour.domain.quorum.vote;

import static org.candour.domain.quorum.AttendeeFixtures.inSeat;
import static org.candour.domain.quorum.vote.Ballot.ABSTAIN;
import static org.candour.domain.quorum.vote.Ballot.AYE;
import static org.candour.domain.quorum.vote.Ballot.NO;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Map;
import org.candour.domain.body.Attendee;
import org.candour.domain.quorum.SeatClass;
import org.candour.domain.quorum.Threshold;
import org.candour.domain.quorum.VotingScenario;
import org.candour.domain.quorum.vote.Majority.Among;
import org.candour.domain.quorum.vote.VoteVerdict.State;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

@DisplayName("Two thirds of the weighted vote and more than half of the members must vote for it")
class HurdlesTest {
  private static final String FUNDER = "funder";
  private final Attendee council = inSeat("council", FUNDER);
  private final Attendee police = inSeat("police", FUNDER);
  private final Attendee health = inSeat("health", FUNDER);
  private final Attendee fire = inSeat("fire");
  private final Attendee school = inSeat("school");
  private final Map<String, Integer> weights =
      Map.of("council", 50, "police", 20, "health", 20, "fire", 5, "school", 5);
  private final VotingScenario table = VotingScenario.of(council, police, health, fire, school);

  private Voting among(Among among) {
    return new Hurdles(
        Electorate.members(),
        weights,
        among,
        List.of(
            new Hurdle(new Threshold(2, 3, false), SeatClass.every(), true),
            new Hurdle(new Threshold(1, 2, true), SeatClass.every(), false)));
  }

  private final Voting voting = among(Among.ELECTORATE);

  @Test
  void carries_when_both_are_cleared() {
    VoteVerdict verdict =
        table.all(NO).votes(council, AYE).votes(police, AYE).votes(fire, AYE).evaluate(voting);
    assertEquals(State.CARRIED, verdict.state());
    assertEquals(
        "Carried: 3 for, 2 against (Member of health and Member of school). The weighted"
            + " vote in favour: 75 of 100, and 67 was needed. The members in favour: 3 of 5, and"
            + " 3 was needed.",
        verdict.message());
  }

  @Nested
  class An_absence {
    private final VotingScenario three =
        table.without(health).without(school).votes(council, AYE).votes(police, AYE);

    @Test
    void counts_against_it_among_the_membership() {
      assertEquals(State.NOT_CARRIED, three.votes(fire, NO).evaluate(voting).state());
    }

    @Test
    void does_not_count_among_those_voting() {
      assertEquals(State.CARRIED, three.votes(fire, NO).evaluate(among(Among.VOTING)).state());
    }

    @Test
    void nor_among_those_present_where_an_abstention_does() {
      assertEquals(
          State.CARRIED, three.votes(fire, ABSTAIN).evaluate(among(Among.PRESENT)).state());
      assertEquals(
          State.NOT_CARRIED,
          table
              .all(ABSTAIN)
              .votes(council, AYE)
              .votes(police, AYE)
              .evaluate(among(Among.PRESENT))
              .state());
    }
  }

  @Test
  void nothing_carries_without_votes() {
    assertEquals(State.NOT_CARRIED, table.evaluate(among(Among.VOTING)).state());
  }
}
