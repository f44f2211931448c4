package org.candour.domain.quorum;

import static org.candour.domain.quorum.AttendeeFixtures.deputyOf;
import static org.candour.domain.quorum.AttendeeFixtures.inSeat;
import static org.candour.domain.quorum.AttendeeFixtures.member;
import static org.candour.domain.quorum.AttendeeFixtures.members;
import static org.candour.domain.quorum.AttendeeFixtures.remote;
import static org.candour.domain.quorum.AttendeeFixtures.together;
import static org.candour.domain.quorum.QuorumVerdict.State.NOT_QUORATE;
import static org.candour.domain.quorum.QuorumVerdict.State.NOT_SET;
import static org.candour.domain.quorum.QuorumVerdict.State.QUORATE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.domain.body.Attendee;
import org.candour.domain.quorum.CappedQuorum.Reading;
import org.candour.domain.quorum.QuorumVerdict.State;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@DisplayName("Milton Keynes: who must be in the room")
class MiltonKeynesQuorumTest {
  private static final Attendee COUNCIL = member("council");
  private static final Attendee HEALTH = member("icb");
  private static final Attendee POLICE = member("police");

  private static EachOf threePartners() {
    return new EachOf(
        List.of(
            QuorumParty.agency("council", "the council"),
            QuorumParty.agency("icb", "the ICB"),
            QuorumParty.agency("police", "the police")),
        RemoteAttendanceRule.COUNTS);
  }

  @Nested
  @DisplayName("The community safety partnership needs four responsible authorities (MK-C-02, 13)")
  class Community_safety_partnership {
    private final Quorum quorum =
        new AtLeast(
            4,
            Optional.of(QuorumParty.seat("responsible-authority", "the responsible authorities")),
            RemoteAttendanceRule.COUNTS);
    private final Attendee fire = inSeat("fire", "responsible-authority");

    @Test
    void is_not_quorate_with_three_of_them_and_eight_others() {
      QuorumVerdict verdict =
          quorum.evaluate(
              together(members(3, "authority", "responsible-authority"), members(8, "other")));
      assertEquals(NOT_QUORATE, verdict.state());
      assertEquals(
          "Not quorate. 3 of the 4 members needed from the responsible authorities are"
              + " present. To become quorate you need 1 more member from the responsible"
              + " authorities.",
          verdict.message());
    }

    @Test
    void counts_a_member_and_their_deputy_once() {
      List<Attendee> present =
          together(
              members(2, "authority", "responsible-authority"), Stream.of(deputyOf(fire), fire));
      QuorumVerdict verdict = quorum.evaluate(present);
      assertEquals(NOT_QUORATE, verdict.state());
      assertEquals(
          "Deputy of Member of fire is deputising for a member who is present, so the two"
              + " count as one.",
          verdict.notCounted().get(0).message());
    }
  }

  @Nested
  @DisplayName(
      "The health board needs six members, no more than half of them councillors (MK-C-05)")
  class Health_board {
    private Quorum read(Reading reading) {
      return new CappedQuorum(
          6,
          QuorumParty.seat("councillor", "councillors"),
          Share.half(),
          reading,
          RemoteAttendanceRule.DOES_NOT_COUNT);
    }

    private State with(Reading reading, int councillors, int others) {
      return read(reading)
          .evaluate(
              together(members(councillors, "ward", "councillor"), members(others, "officer")))
          .state();
    }

    @ParameterizedTest(name = "read {0}")
    @EnumSource(Reading.class)
    void is_not_quorate_with_four_councillors_and_two_others(Reading reading) {
      assertEquals(NOT_QUORATE, with(reading, 4, 2));
    }

    @ParameterizedTest(name = "read {0}")
    @EnumSource(Reading.class)
    void is_quorate_with_three_and_three(Reading reading) {
      assertEquals(QUORATE, with(reading, 3, 3));
    }

    @ParameterizedTest(name = "read {0}")
    @EnumSource(Reading.class)
    void is_not_quorate_with_five_members_even_if_none_is_a_councillor(Reading reading) {
      assertEquals(NOT_QUORATE, with(reading, 0, 5));
    }

    @Test
    void is_quorate_with_seven_and_three_if_the_half_is_of_the_six_needed() {
      assertEquals(QUORATE, with(Reading.OF_THOSE_NEEDED, 7, 3));
    }

    @Test
    void is_not_quorate_with_seven_and_three_if_the_half_is_of_all_present() {
      assertEquals(NOT_QUORATE, with(Reading.OF_ALL_PRESENT, 7, 3));
    }

    @Test
    void says_how_many_who_are_not_councillors_are_still_needed() {
      assertEquals(
          "Not quorate. 2 of the 3 members needed other than councillors are present. To"
              + " become quorate you need 1 more member other than councillors.",
          read(Reading.OF_THOSE_NEEDED)
              .evaluate(together(members(4, "ward", "councillor"), members(2, "officer")))
              .message());
    }

    @Test
    void does_not_count_a_member_who_takes_part_remotely() {
      List<Attendee> present =
          together(
              members(3, "ward", "councillor"),
              Stream.concat(members(2, "officer"), Stream.of(remote(inSeat("public health")))));
      QuorumVerdict verdict = read(Reading.OF_THOSE_NEEDED).evaluate(present);
      assertEquals(NOT_QUORATE, verdict.state());
      assertEquals(
          "Member of public health is attending online, which does not count towards this"
              + " quorum.",
          verdict.notCounted().get(0).message());
    }

    @Test
    void states_which_interpretation_it_uses() {
      assertEquals(
          "At least 6 members, and of those 6 at most half councillors.",
          read(Reading.OF_THOSE_NEEDED).displayText());
      assertEquals(
          "At least 6 members, and of all present at most half councillors.",
          read(Reading.OF_ALL_PRESENT).displayText());
    }
  }

  @Nested
  @DisplayName("The local case review panel has no written quorum (MK-X-23)")
  class Case_review_panel {
    private final QuorumNotSet notAdopted = new QuorumNotSet(Optional.of(threePartners()), false);
    private final QuorumNotSet adopted = new QuorumNotSet(Optional.of(threePartners()), true);

    @Test
    void is_never_inquorate_since_no_quorum_is_set() {
      QuorumVerdict verdict = notAdopted.evaluate(List.of(COUNCIL));
      assertEquals(NOT_SET, verdict.state());
      assertTrue(verdict.allows());
    }

    @Test
    void shows_that_the_recommendation_would_not_be_met_and_does_not_bind() {
      assertEquals(
          "Quorum is not set in the policy. Recommended: one from each of: the council,"
              + " the ICB and the police. That would not be met. It will only apply if the"
              + " partnership adopts it.",
          notAdopted.evaluate(List.of(COUNCIL, HEALTH)).message());
    }

    @Test
    void shows_that_the_recommendation_would_be_met() {
      assertTrue(
          notAdopted
              .evaluate(List.of(COUNCIL, HEALTH, POLICE))
              .message()
              .contains("That would be met."));
    }

    @Test
    void once_adopted_the_recommendation_is_the_rule() {
      assertEquals(NOT_QUORATE, adopted.evaluate(List.of(COUNCIL, HEALTH)).state());
      assertEquals("One from each of: the council, the ICB and the police.", adopted.displayText());
      assertFalse(adopted.evaluate(List.of(COUNCIL, HEALTH)).allows());
      assertEquals(QUORATE, adopted.evaluate(List.of(COUNCIL, HEALTH, POLICE)).state());
    }
  }
}
