package org.candour.domain.quorum;

import static org.candour.domain.quorum.AttendeeFixtures.member;
import static org.candour.domain.quorum.AttendeeFixtures.onTerms;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Optional;
import org.candour.domain.body.Attendee;
import org.candour.domain.quorum.QuorumVerdict.State;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

@DisplayName("Stockport and Kent: an unset quorum is not borrowed from elsewhere")
class StockportAndKentQuorumTest {

  @Nested
  @DisplayName("Stockport's Learning and Improvement Panel has no quorum and none is recommended")
  class Stockport {

    @Test
    void adopting_nothing_changes_nothing() {
      assertEquals(
          State.NOT_SET, new QuorumNotSet(Optional.empty(), true).evaluate(List.of()).state());
    }
  }

  @Nested
  @DisplayName("Kent's Rapid Review Group: one each of three partners is recommended")
  class Kent {
    private final Attendee teamManager =
        onTerms(member("council", "council-partner"), 1, false, false);
    private final Quorum recommended =
        new EachOf(
            List.of(
                QuorumParty.tagged("council-partner", "the council"),
                QuorumParty.tagged("police-partner", "the police"),
                QuorumParty.tagged("health-partner", "health")),
            RemoteAttendanceRule.COUNTS);
    private final List<Attendee> withoutSocialWork =
        List.of(teamManager, member("police", "police-partner"), member("icb", "health-partner"));

    @Test
    void the_team_manager_would_not_make_up_for_the_social_work_lead() {
      QuorumVerdict verdict =
          new QuorumNotSet(Optional.of(recommended), false).evaluate(withoutSocialWork);
      assertEquals(State.NOT_SET, verdict.state());
      assertTrue(verdict.message().contains("That would not be met."));
      assertEquals("does not count towards the quorum", verdict.notCounted().get(0).why());
    }

    @Test
    void nor_does_the_team_manager_once_the_partnership_adopts_it() {
      assertEquals(
          State.NOT_QUORATE,
          new QuorumNotSet(Optional.of(recommended), true).evaluate(withoutSocialWork).state());
    }

    @Test
    void the_description_states_the_recommendation() {
      assertEquals(
          "Quorum is not set in the policy. Recommended: one from each of: the council,"
              + " the police and health.",
          new QuorumNotSet(Optional.of(recommended), false).displayText());
    }
  }
}
