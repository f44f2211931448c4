package org.candour.domain.quorum;

import static org.candour.domain.quorum.AttendeeFixtures.members;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.candour.domain.body.Attendee;
import org.candour.domain.body.Seat;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

@DisplayName("Half of the filled statutory seats, and a third of the filled others")
class FilledSeatShareTest {
  private static final String STATUTORY = "statutory";
  private static final Quorum QUORUM =
      new CombinedQuorum(
          List.of(
              new ShareOfFilled(
                  new Threshold(1, 2, false),
                  SeatClass.tagged(STATUTORY, "the statutory partners"),
                  RemoteAttendanceRule.COUNTS),
              new ShareOfFilled(
                  new Threshold(1, 3, false),
                  SeatClass.others(STATUTORY, "the statutory partners"),
                  RemoteAttendanceRule.COUNTS)));

  /** Five statutory seats and seven others. */
  private static final List<Attendee> ALL =
      Stream.concat(members(5, "statutory", STATUTORY), members(7, "other")).toList();

  private static QuorumVerdict evaluate(
      Quorum quorum, int statutory, int others, SeatOccupancy occupancy) {
    return quorum.evaluate(
        Stream.concat(members(statutory, "statutory", STATUTORY), members(others, "other"))
            .toList(),
        occupancy);
  }

  /** Sets how many of the five statutory and seven other seats are filled. */
  private static SeatOccupancy filled(int statutory, int others) {
    VotingScenario table = VotingScenario.of(ALL.toArray(Attendee[]::new));
    Map<String, Integer> people = new HashMap<>();
    for (Seat seat : table.seats()) {
      int number = Integer.parseInt(seat.id().substring(seat.id().lastIndexOf(' ') + 1));
      people.put(seat.id(), number <= (seat.tags().isEmpty() ? others : statutory) ? 1 : 0);
    }
    return SeatOccupancy.of(table.seats(), people);
  }

  @Test
  void two_of_five_are_not_half_however_many_others_come() {
    QuorumVerdict verdict = evaluate(QUORUM, 2, 7, filled(5, 7));
    assertFalse(verdict.allows());
    assertEquals(
        "Not quorate. 2 present of the 3 needed: at least half of the 5 filled places for"
            + " the statutory partners. To become quorate you need 1 more person in places for"
            + " the statutory partners.",
        verdict.message());
  }

  @Test
  void a_vacant_seat_is_not_counted() {
    assertTrue(evaluate(QUORUM, 2, 2, filled(4, 6)).allows());
  }

  @Test
  void a_wholly_vacant_class_requires_no_members() {
    assertTrue(evaluate(QUORUM, 3, 0, filled(5, 0)).allows());
  }

  @Nested
  class More_than_half_of_the_whole_body {
    private final Quorum quorum =
        new ShareOfFilled(
            new Threshold(1, 2, true), SeatClass.every(), RemoteAttendanceRule.COUNTS);

    @Test
    void is_not_exactly_half() {
      assertFalse(evaluate(quorum, 3, 3, filled(5, 7)).allows());
      assertTrue(evaluate(quorum, 4, 3, filled(5, 7)).allows());
    }

    @Test
    void is_never_zero() {
      assertFalse(evaluate(quorum, 0, 0, filled(0, 0)).allows());
    }

    @Test
    void is_not_met_while_seat_occupancy_is_unknown() {
      QuorumVerdict verdict = evaluate(quorum, 5, 7, SeatOccupancy.notKnown());
      assertFalse(verdict.allows());
      assertTrue(verdict.message().contains("It is not known how many places are filled."));
    }
  }
}
