package org.candour.domain.quorum;

import static org.candour.domain.quorum.AttendeeFixtures.deputyOf;
import static org.candour.domain.quorum.AttendeeFixtures.guest;
import static org.candour.domain.quorum.AttendeeFixtures.holding;
import static org.candour.domain.quorum.AttendeeFixtures.inSeat;
import static org.candour.domain.quorum.AttendeeFixtures.member;
import static org.candour.domain.quorum.AttendeeFixtures.named;
import static org.candour.domain.quorum.AttendeeFixtures.onTerms;
import static org.candour.domain.quorum.AttendeeFixtures.remote;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.candour.domain.body.AttendanceClass;
import org.candour.domain.body.Attendee;
import org.candour.domain.quorum.QuorumVerdict.State;
import org.candour.engine.RecordCopy;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("Who counts towards a quorum")
class QuorumCountingTest {
  private static final Quorum TWO = new AtLeast(2, Optional.empty(), RemoteAttendanceRule.COUNTS);
  private static final Attendee FIRST = inSeat("first");
  private static final Attendee SECOND = inSeat("second");

  private static QuorumVerdict evaluate(Quorum quorum, Attendee... present) {
    return quorum.evaluate(List.of(present));
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "IN_ATTENDANCE, 'The scrutineer is in attendance, not a member.'",
    "INVITEE, 'The scrutineer is invited, not a member.'",
    "PRESENTER, 'The scrutineer is presenting, not a member.'"
  })
  void only_members_and_deputies(AttendanceClass attendanceClass, String why) {
    QuorumVerdict verdict = evaluate(TWO, FIRST, guest("The scrutineer", attendanceClass));
    assertEquals(State.NOT_QUORATE, verdict.state());
    assertEquals(why, verdict.notCounted().get(0).message());
  }

  @Test
  void not_a_member_whose_seat_does_not_apply_to_the_case() {
    QuorumVerdict verdict =
        evaluate(
            TWO,
            FIRST,
            RecordCopy.with(SECOND, Map.of("seat", Optional.empty(), "seatTags", Set.of())));
    assertEquals(State.NOT_QUORATE, verdict.state());
    assertEquals("is not a member for this case", verdict.notCounted().get(0).why());
  }

  @Nested
  class A_deputy {

    @Test
    void counts_in_the_room_while_the_member_joins_remotely_and_remote_does_not_count() {
      Quorum quorum = new AtLeast(1, Optional.empty(), RemoteAttendanceRule.DOES_NOT_COUNT);
      assertEquals(State.QUORATE, evaluate(quorum, remote(FIRST), deputyOf(FIRST)).state());
      assertEquals(State.NOT_QUORATE, evaluate(quorum, remote(FIRST)).state());
    }

    @Test
    void fills_the_empty_place_of_a_seat_for_two() {
      Attendee oneOfTwo = onTerms(FIRST, 2, true, true);
      assertEquals(State.QUORATE, evaluate(TWO, oneOfTwo, deputyOf(oneOfTwo)).state());
    }
  }

  @Nested
  class A_person_in_two_seats {
    private final Attendee secondSeat = named("first-member", SECOND);

    @Test
    void counts_once() {
      QuorumVerdict verdict = evaluate(TWO, named("first-member", FIRST), secondSeat);
      assertEquals(State.NOT_QUORATE, verdict.state());
      assertEquals(
          "first-member fills two places but counts once.", verdict.notCounted().get(0).message());
    }

    @Test
    void answers_for_one_agency_only_when_both_are_asked_for() {
      Quorum both = each("first", "second");
      assertEquals(
          State.NOT_QUORATE, evaluate(both, named("first-member", FIRST), secondSeat).state());
    }

    @Test
    void represents_whichever_agency_is_otherwise_unrepresented() {
      Quorum both = each("first", "second");
      Attendee colleague = named("Colleague", onTerms(FIRST, 2, true, true));
      Attendee firstSeat = named("first-member", onTerms(FIRST, 2, true, true));
      QuorumVerdict verdict = evaluate(both, firstSeat, colleague, secondSeat);
      assertEquals(State.QUORATE, verdict.state());
      assertEquals(List.of("Colleague"), verdict.needs().get(0).metBy());
      assertEquals(List.of("first-member"), verdict.needs().get(1).metBy());
    }

    private Quorum each(String... agencies) {
      return new EachOf(
          List.of(agencies).stream().map(a -> QuorumParty.agency(a, a)).toList(),
          RemoteAttendanceRule.COUNTS);
    }
  }

  @Test
  void the_same_person_listed_twice_in_one_seat_counts_once_without_a_note() {
    QuorumVerdict verdict =
        evaluate(TWO, onTerms(FIRST, 2, true, true), onTerms(FIRST, 2, true, true));
    assertEquals(State.NOT_QUORATE, verdict.state());
    assertEquals(List.of(), verdict.notCounted());
  }

  @Test
  void not_more_people_than_the_seat_has_places() {
    assertEquals(
        "is attending for a place that is already filled",
        evaluate(TWO, FIRST, named("A third", FIRST)).notCounted().get(0).why());
  }

  @Test
  void an_empty_quorum_is_not_set_rather_than_met() {
    Quorum nobody = new EachOf(List.of(), RemoteAttendanceRule.COUNTS);
    assertEquals(State.NOT_SET, evaluate(nobody, FIRST).state());
  }

  @Test
  void a_party_named_twice_is_asked_for_once() {
    QuorumParty party = QuorumParty.agency("first", "the first");
    assertEquals(
        State.QUORATE,
        evaluate(new EachOf(List.of(party, party), RemoteAttendanceRule.COUNTS), FIRST).state());
  }

  @Nested
  @DisplayName("Several quorums at once")
  class Several_at_once {
    private final Quorum quorum =
        new CombinedQuorum(
            List.of(
                new EachOf(
                    List.of(
                        QuorumParty.agency("police", "the police"),
                        QuorumParty.post("co-ordinator", "the Domestic Abuse Co-ordinator")),
                    RemoteAttendanceRule.COUNTS),
                new AtLeast(3, Optional.empty(), RemoteAttendanceRule.COUNTS)));

    @Test
    void are_quorate_when_each_is_met() {
      Attendee coordinator = holding("co-ordinator", member("council"));
      assertEquals(
          "Quorate: 2 of 2 required representatives are present. 3 members are present; 3"
              + " needed.",
          evaluate(quorum, member("police"), coordinator, member("hospital")).message());
    }

    @Test
    void name_everything_that_is_missing() {
      assertEquals(
          "Not quorate: 1 of 2 required representatives is present. Not present: the"
              + " Domestic Abuse Co-ordinator. 2 of the 3 members needed are present. To become"
              + " quorate you need the Domestic Abuse Co-ordinator and 1 more member.",
          evaluate(quorum, member("police"), member("council")).message());
    }

    @Test
    void say_all_they_ask_for() {
      assertEquals(
          "One from each of: the police and the Domestic Abuse Co-ordinator. At least 3 members.",
          quorum.displayText());
    }

    @Test
    void name_each_uncounted_attendee_once() {
      QuorumVerdict verdict = evaluate(quorum, guest("Adviser", AttendanceClass.INVITEE));
      assertEquals(1, verdict.notCounted().size());
    }

    @Test
    void cannot_include_one_that_is_not_set() {
      List<Quorum> parts = List.of(TWO, QuorumNotSet.silent());
      assertThrows(IllegalArgumentException.class, () -> new CombinedQuorum(parts));
    }
  }
}
