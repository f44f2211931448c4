package org.candour.domain.quorum;

import static org.candour.domain.quorum.AttendeeFixtures.member;
import static org.candour.domain.quorum.AttendeeFixtures.named;
import static org.candour.domain.quorum.AttendeeFixtures.onTerms;
import static org.candour.domain.quorum.AttendeeFixtures.proxyFrom;
import static org.candour.domain.quorum.QuorumVerdict.State.NOT_QUORATE;
import static org.candour.domain.quorum.QuorumVerdict.State.QUORATE;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.candour.domain.body.Attendee;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

@DisplayName(
    "Dudley: a child rapid review meeting needs health, the police and the council (DU-C-01)")
class DudleyQuorumTest {
  private static final Attendee HEALTH = member("icb", "health-partner");
  private static final Attendee POLICE = member("police", "police-partner");
  private static final Attendee COUNCIL = member("council", "council-partner");

  private final Quorum quorum =
      new EachOf(
          List.of(
              QuorumParty.tagged("health-partner", "health"),
              QuorumParty.tagged("police-partner", "the police"),
              QuorumParty.tagged("council-partner", "the council")),
          RemoteAttendanceRule.COUNTS);

  private QuorumVerdict evaluate(Attendee... present) {
    return quorum.evaluate(List.of(present));
  }

  @Test
  void is_quorate_with_one_from_each() {
    QuorumVerdict verdict = evaluate(HEALTH, POLICE, COUNCIL);
    assertEquals(QUORATE, verdict.state());
    assertEquals("Quorate: 3 of 3 required representatives are present.", verdict.message());
  }

  @Test
  void asks_for_the_health_partner_whichever_organisation_that_is_today() {
    assertEquals(QUORATE, evaluate(member("ccg", "health-partner"), POLICE, COUNCIL).state());
    assertEquals(QUORATE, evaluate(member("icb", "health-partner"), POLICE, COUNCIL).state());
    assertEquals(NOT_QUORATE, evaluate(member("ccg"), POLICE, COUNCIL).state());
  }

  @Nested
  class Is_not_quorate {
    @Test
    void with_two_from_the_council_and_two_from_the_police() {
      QuorumVerdict verdict =
          evaluate(
              onTerms(COUNCIL, 2, true, true),
              onTerms(named("Second councillor", COUNCIL), 2, true, true),
              onTerms(POLICE, 2, true, true),
              onTerms(named("Second officer", POLICE), 2, true, true));
      assertEquals(NOT_QUORATE, verdict.state());
      assertEquals(
          List.of("Member of council", "Second councillor"), verdict.needs().get(2).metBy());
    }

    @Test
    void when_the_police_send_a_proxy_through_another_agency() {
      QuorumVerdict verdict = evaluate(HEALTH, COUNCIL, proxyFrom("probation", POLICE));
      assertEquals(NOT_QUORATE, verdict.state());
      assertEquals(
          "Proxy from probation is representing an agency other than their own.",
          verdict.notCounted().get(0).message());
    }

    @Test
    void and_everybody_missing_is_named_at_once() {
      assertEquals(
          "Not quorate: 1 of 3 required representatives is present. There is no"
              + " representative from health. There is no representative from the police.",
          evaluate(COUNCIL).message());
    }

    @Test
    void with_no_attendees() {
      assertEquals(NOT_QUORATE, evaluate().state());
    }
  }
}
