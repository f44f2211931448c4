package org.candour.domain.quorum.vote;

import static org.candour.domain.quorum.AttendeeFixtures.deputyOf;
import static org.candour.domain.quorum.AttendeeFixtures.inSeat;
import static org.candour.domain.quorum.AttendeeFixtures.named;
import static org.candour.domain.quorum.vote.Ballot.ABSTAIN;
import static org.candour.domain.quorum.vote.Ballot.AYE;
import static org.candour.domain.quorum.vote.Ballot.NO;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.candour.domain.body.AttendanceClass;
import org.candour.domain.body.Attendee;
import org.candour.domain.body.Seat;
import org.candour.domain.body.SeatFixture;
import org.candour.domain.criteria.Facts;
import org.candour.domain.quorum.AttendeeFixtures;
import org.candour.domain.quorum.VotingScenario;
import org.candour.domain.quorum.vote.Majority.Among;
import org.candour.domain.quorum.vote.VoteVerdict.State;
import org.candour.domain.rule.Reason;
import org.candour.domain.tenancy.PersonId;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

@DisplayName("How a body settles an item")
class VotingTest {
  private static final Attendee COUNCIL = inSeat("council");
  private static final Attendee HEALTH = inSeat("health");
  private static final Attendee POLICE = inSeat("police");
  private static final Attendee HOSPITAL = inSeat("hospital");

  private final VotingScenario table = VotingScenario.of(COUNCIL, HEALTH, POLICE, HOSPITAL);

  private static Voting majority(Among among) {
    return new Majority(Electorate.members(), among);
  }

  @Nested
  @DisplayName("A majority")
  class A_majority {
    @Test
    void of_three_partners_closes_a_dispute_two_to_one_and_the_dissent_is_named() {
      VoteVerdict verdict =
          VotingScenario.of(COUNCIL, HEALTH, POLICE)
              .votes(COUNCIL, AYE)
              .votes(HEALTH, AYE)
              .votes(POLICE, NO)
              .evaluate(majority(Among.PRESENT));
      assertEquals(State.CARRIED, verdict.state());
      assertEquals(
          "Carried: 2 for, 1 against (Member of police). Needed: more than half of the"
              + " voting members present, so 2 of 3.",
          verdict.message());
      assertEquals(POLICE.person(), dissent(verdict).get(0).person());
    }

    @Test
    void is_not_reached_by_a_tie() {
      VoteVerdict verdict =
          table.votes(COUNCIL, AYE).votes(HEALTH, NO).evaluate(majority(Among.VOTING));
      assertEquals(State.NOT_CARRIED, verdict.state());
      assertTrue(verdict.message().contains("It is a tie."));
    }

    @Test
    void of_those_voting_leaves_abstentions_out() {
      VotingScenario votes =
          table.votes(COUNCIL, AYE).votes(HEALTH, ABSTAIN).votes(POLICE, ABSTAIN);
      assertEquals(State.CARRIED, votes.evaluate(majority(Among.VOTING)).state());
      assertEquals(State.NOT_CARRIED, votes.evaluate(majority(Among.PRESENT)).state());
    }

    @Test
    void of_the_membership_counts_an_absence_as_no_aye() {
      VotingScenario votes =
          table.without(HOSPITAL).without(POLICE).votes(COUNCIL, AYE).votes(HEALTH, AYE);
      assertEquals(State.CARRIED, votes.evaluate(majority(Among.PRESENT)).state());
      assertEquals(State.NOT_CARRIED, votes.evaluate(majority(Among.ELECTORATE)).state());
    }

    @Test
    void is_not_reached_without_votes() {
      VoteVerdict verdict = table.evaluate(majority(Among.VOTING));
      assertEquals(State.NOT_CARRIED, verdict.state());
      assertEquals(
          "Not carried: 0 for, 0 against. No votes have been recorded.", verdict.message());
      assertEquals(4, verdict.notVoted().size());
    }
  }

  @Nested
  @DisplayName("Agreement of all seats present")
  class Agreement {
    private final Voting agreement = new Unanimity(Electorate.members());

    @Test
    void is_reached_when_everybody_present_agrees() {
      VoteVerdict verdict = table.without(HOSPITAL).all(AYE).evaluate(agreement);
      assertEquals(State.CARRIED, verdict.state());
      assertEquals("Agreed by all present: 3 for, 0 against.", verdict.message());
    }

    @Test
    void one_disagreement_is_escalated_and_not_outvoted() {
      VoteVerdict verdict = table.all(AYE).votes(POLICE, NO).evaluate(agreement);
      assertEquals(State.DISAGREEMENT, verdict.state());
      assertEquals(
          "No agreement: Member of police disagrees. 3 for, 1 against (Member of police).",
          verdict.message());
      assertEquals(1, dissent(verdict).size());
    }

    @Test
    void is_not_reached_while_a_member_has_not_answered() {
      VoteVerdict verdict =
          table.all(AYE).votes(POLICE, ABSTAIN).silent(COUNCIL).evaluate(agreement);
      assertEquals(State.NOT_CARRIED, verdict.state());
      assertEquals(
          "Not agreed yet: 2 for, 0 against, 1 abstained. No vote recorded for: Member of"
              + " council.",
          verdict.message());
    }

    @Test
    void is_not_reached_with_no_attendees() {
      assertEquals(State.NOT_CARRIED, VotingScenario.of().evaluate(agreement).state());
    }
  }

  @Nested
  @DisplayName("A framework that does not say")
  class Not_set {
    @Test
    void keeps_the_votes_and_the_dissent_all_the_same() {
      VoteVerdict verdict =
          table.votes(COUNCIL, AYE).votes(POLICE, NO).evaluate(VotingNotSet.silent());
      assertEquals(State.NOT_SET, verdict.state());
      assertEquals(
          "How this group decides is not set in the policy. Recorded: 1 for, 1 against"
              + " (Member of police).",
          verdict.message());
      assertEquals(1, dissent(verdict).size());
    }

    @Test
    void shows_whether_a_recommendation_would_be_met_and_that_it_does_not_bind() {
      Voting voting = new VotingNotSet(Optional.of(new Unanimity(Electorate.members())), false);
      assertEquals(
          "How this group decides is not set in the policy. Recorded: 4 for, 0 against."
              + " Recommended: agreement of all members present. That would be met. It will only"
              + " apply if the partnership adopts it.",
          table.all(AYE).evaluate(voting).message());
      assertEquals(
          "How this group decides is not set in the policy. Recommended: agreement of all"
              + " members present.",
          voting.displayText());
    }

    @Test
    void binds_once_it_is_adopted() {
      Voting voting = new VotingNotSet(Optional.of(new Unanimity(Electorate.members())), true);
      assertEquals(State.DISAGREEMENT, table.all(AYE).votes(POLICE, NO).evaluate(voting).state());
      assertEquals("Agreement of all members present.", voting.displayText());
    }
  }

  @Nested
  @DisplayName("A vote is refused by name")
  class Refused {
    private List<String> refusals(VotingScenario votes) {
      return votes.evaluate(majority(Among.PRESENT)).refused().stream()
          .map(Reason::message)
          .toList();
    }

    @Test
    void of_an_absent_person() {
      VoteVerdict verdict =
          table.without(POLICE).votes(POLICE, AYE).evaluate(majority(Among.PRESENT));
      assertEquals(
          "The vote for the place “police” is from a person who is not recorded as present.",
          verdict.refused().get(0).message());
      assertEquals(Reason.Kind.INTEGRITY, verdict.refused().get(0).kind());
    }

    @Test
    void naming_its_seat_in_words_and_never_by_its_id() {
      Seat seat =
          SeatFixture.of(
              "council-children",
              "Council (children)",
              Optional.empty(),
              List.of(),
              1,
              Optional.empty(),
              Set.of(),
              true,
              true,
              true);
      Poll poll =
          new Poll(
              List.of(seat),
              List.of(),
              List.of(
                  new Vote(new PersonId("ann"), "council-children", AYE),
                  new Vote(new PersonId("bob"), "no-such-seat", AYE)),
              Optional.empty(),
              Optional.empty(),
              Facts.none());
      assertEquals(
          List.of(
              "The vote for the place “Council (children)” is from a person who is not"
                  + " recorded as present.",
              "A vote for a place that this group does not have for this case is from a"
                  + " person who is not recorded as present."),
          majority(Among.PRESENT).evaluate(poll).refused().stream().map(Reason::message).toList());
    }

    @Test
    void of_a_deputy_beside_their_member() {
      Attendee deputy = deputyOf(POLICE);
      assertEquals(
          List.of(
              "Deputy of Member of police is deputising for a member who is present, so"
                  + " the two count as one."),
          refusals(table.with(deputy).votes(POLICE, AYE).votes(deputy, AYE)));
    }

    @Test
    void cast_a_second_time_by_a_person_in_two_seats() {
      Attendee other = named("council-member", inSeat("public health"));
      VoteVerdict verdict =
          VotingScenario.of(COUNCIL, other)
              .votes(COUNCIL, AYE)
              .votes(other, AYE)
              .evaluate(majority(Among.PRESENT));
      assertEquals(1, verdict.cast().size());
      assertEquals(
          "Member of council has already voted. Each person has one vote.",
          verdict.refused().get(0).message());
    }

    @Test
    void each_with_its_own_reason() {
      Attendee expert = AttendeeFixtures.guest("The expert", AttendanceClass.INVITEE);
      Attendee manager = AttendeeFixtures.onTerms(HOSPITAL, 1, true, false);
      assertEquals(
          List.of(
              "Member of hospital has no vote: only members vote on this.",
              "The expert is invited, not a member."),
          refusals(
              VotingScenario.of(COUNCIL, expert, manager).votes(manager, AYE).votes(expert, AYE)));
    }

    @Test
    void for_the_seat_it_was_cast_in_when_a_person_sits_in_two() {
      Attendee observer =
          AttendeeFixtures.onTerms(named("council-member", inSeat("observer")), 1, true, false);
      assertEquals(
          List.of("council-member has no vote: only members vote on this."),
          refusals(VotingScenario.of(observer, COUNCIL).votes(observer, AYE)));
    }

    @Test
    void cast_in_a_seat_that_is_not_theirs() {
      VotingScenario votes = table.cast(new Vote(POLICE.person(), "council", AYE));
      assertEquals(
          List.of("Member of police is not attending for the place they voted for."),
          refusals(votes));
    }

    @Test
    void and_it_is_left_out_of_the_count() {
      Attendee expert = AttendeeFixtures.guest("The expert", AttendanceClass.INVITEE);
      VoteVerdict verdict =
          table.with(expert).votes(expert, NO).votes(COUNCIL, AYE).evaluate(majority(Among.VOTING));
      assertEquals(State.CARRIED, verdict.state());
      assertEquals(List.of(), dissent(verdict));
    }
  }

  private static List<CountedVote> dissent(VoteVerdict verdict) {
    return verdict.cast().stream().filter(vote -> vote.ballot() == Ballot.NO).toList();
  }
}
