package org.candour.engine;

import static org.candour.engine.TestDates.day;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.candour.domain.body.appointment.Appointment;
import org.candour.domain.body.appointment.WorksFor;
import org.candour.domain.framework.FrameworkHistory;
import org.candour.domain.journal.AgencyEvent.AgenciesNamed;
import org.candour.domain.tenancy.PersonId;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A case that a whole agency could access")
class RetainedAgencyAccessTest {
  private static final PersonId NEWCOMER = new PersonId("nell-king");

  /**
   * The police made the referral, and by the given time the council, the police and health have
   * been asked for returns.
   */
  private static final CaseScenario ASKED =
      until("Tue 3 Mar 2026 9:00", CaseScenario.referred().asked());

  private static CaseScenario until(String moment, CaseScenario story) {
    FrameworkHistory frameworks =
        new FrameworkHistory(
            Northshire.FRAMEWORKS.versions(), Optional.of(TestDates.at(moment).instant()));
    return story
        .under(frameworks)
        .appointing(
            new Appointment(
                NEWCOMER, "icb", new WorksFor("icb"), day("Wed 4 Mar 2026"), Optional.empty()));
  }

  private static boolean hasAccess(CaseScenario story, PersonId person) {
    return AccessEngine.checkAccess(story.caseFile(), story.assessment(), person).open();
  }

  @Test
  void stays_accessible_to_its_staff_at_the_time_but_not_to_later_joiners() {
    CaseScenario later = ASKED.on("Thu 5 Mar 2026 9:00");
    assertTrue(hasAccess(later, PeopleFixtures.CLERK));
    assertTrue(hasAccess(later, PeopleFixtures.COMMISSIONER));
    assertFalse(hasAccess(later, NEWCOMER));
  }

  @Test
  void is_not_accessible_to_an_agency_that_joined_the_case_later() {
    assertFalse(hasAccess(ASKED, PeopleFixtures.HEAD));
    CaseScenario named =
        ASKED
            .on("Thu 5 Mar 2026 9:00")
            .by(PeopleFixtures.MANAGER)
            .does(new AgenciesNamed("r1", Set.of("schools")));
    assertEquals(
        List.of(),
        AccessEngine.parties(named.caseFile(), named.assessment()).all().stream()
            .filter(party -> party.code().equals("agency:schools"))
            .toList());
  }

  @Test
  void does_not_include_cases_opened_later() {
    assertFalse(
        hasAccess(
            until("Sun 1 Mar 2026 9:00", CaseScenario.referred().asked()), PeopleFixtures.CLERK));
  }
}
