package org.candour.engine;

import static org.candour.engine.CaseScenario.assertMessages;
import static org.candour.engine.TestDates.day;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.candour.domain.body.appointment.Appointment;
import org.candour.domain.body.appointment.HoldsPost;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.AccessEvent.AccessGranted;
import org.candour.domain.journal.AccessEvent.AccessRefused;
import org.candour.domain.journal.AccessEvent.AccessRequested;
import org.candour.domain.journal.AccessEvent.AccessRevoked;
import org.candour.domain.journal.AccessEvent.ConflictDeclared;
import org.candour.domain.journal.AccessEvent.ConflictEnded;
import org.candour.domain.journal.AgencyEvent;
import org.candour.domain.journal.AgendaEvent;
import org.candour.domain.journal.DecisionEvent;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.ProgressEvent;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.LondonTime;
import org.candour.engine.access.AccessDecision;
import org.candour.engine.access.AccessProfile;
import org.candour.engine.access.Parties;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.meetings.BodyFile;
import org.candour.engine.participants.AccessRecord;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

@DisplayName("Access to a case always needs a reason")
class CaseAccessReasonsTest {
  /** A second member of the business unit. */
  private static final PersonId ASSISTANT = new PersonId("anna-bell");

  private static final CaseScenario REFERRED = staffed(CaseScenario.referred());

  private static CaseScenario staffed(CaseScenario story) {
    return story.appointing(
        PeopleFixtures.appointment(ASSISTANT, "council", new HoldsPost("manager")));
  }

  private static AccessDecision accessDecision(CaseScenario story, PersonId person) {
    CaseFile file = story.caseFile();
    AccessDecision decision = AccessEngine.checkAccess(file, story.assessment(), person);
    AccessProfile profile =
        AccessEngine.accessProfile(
            file.frameworks(), file.appointments(), person, story.assessment().about());
    assertEquals(
        decision, AccessEngine.checkAccess(file, story.assessment(), profile), "from the profile");
    return decision;
  }

  private static boolean hasAccess(CaseScenario story, PersonId person) {
    return accessDecision(story, person).open();
  }

  private static List<String> accessReasons(CaseScenario story, PersonId person) {
    return accessDecision(story, person).accessReasons().stream()
        .map(AccessDecision.AccessReason::message)
        .toList();
  }

  private static JournalEvent planned() {
    return new ProgressEvent.DecisionScheduled(
        "r1", "what-next", "panel", "m1", "i1", TestDates.at("Wed 11 Mar 2026 14:00"), Map.of());
  }

  private static Map<String, Value> because(String reason) {
    return Map.of(AccessRecord.REASON, new Value.Text(reason));
  }

  @Nested
  class By_role {
    @Test
    void for_the_business_unit_and_the_scrutineer() {
      assertEquals(List.of("Business Manager"), byOffice(REFERRED, PeopleFixtures.MANAGER));
      assertEquals(
          List.of("Independent Scrutineer"), byOffice(REFERRED, PeopleFixtures.SCRUTINEER));
    }

    @Test
    void not_for_a_user_who_left_the_post_earlier_today_whatever_their_other_roles() {
      PersonId both = new PersonId("both");
      var since = day("Mon 1 Jan 2024");
      var now = REFERRED.now().start();
      var manager =
          new Appointment(both, "council", new HoldsPost("manager"), since, Optional.empty());
      var other = new Appointment(both, "fire", new HoldsPost("other"), since, Optional.empty());
      CaseScenario holdsBoth = REFERRED.appointing(manager, other);
      assertTrue(hasAccess(holdsBoth, both));
      assertTrue(
          AccessEngine.decidesAccessRequests(holdsBoth.caseFile(), holdsBoth.assessment(), both));
      assertTrue(everyCase(holdsBoth, both));
      CaseScenario left =
          REFERRED.appointing(
              manager.withEnd(Optional.of(LondonTime.dayOf(now)), Optional.of(now)), other);
      assertFalse(hasAccess(left, both), () -> accessReasons(left, both).toString());
      assertFalse(AccessEngine.decidesAccessRequests(left.caseFile(), left.assessment(), both));
      assertFalse(everyCase(left, both), "nor in lists");
    }

    private static boolean everyCase(CaseScenario story, PersonId person) {
      CaseFile caseFile = story.caseFile();
      return AccessEngine.accessProfile(
              caseFile.frameworks(), caseFile.appointments(), person, story.now().start())
          .everyCase()
          .isPresent();
    }

    private static List<String> byOffice(CaseScenario story, PersonId person) {
      return accessDecision(story, person).accessReasons().stream()
          .filter(AccessDecision.AccessReason::office)
          .map(AccessDecision.AccessReason::message)
          .toList();
    }

    @Test
    void for_the_holder_of_a_post_that_owes_a_step_which_is_live() {
      assertTrue(
          accessReasons(REFERRED, PeopleFixtures.DIRECTOR)
              .contains("Director of Children's Services: “Notify the national panel”"));
    }

    @Test
    void but_not_for_one_whose_step_only_waits_on_a_branch_that_may_never_come() {
      assertFalse(hasAccess(REFERRED, PeopleFixtures.CHIEF));
    }

    @Test
    void for_the_level_a_disagreement_is_escalated_to() {
      CaseScenario asked =
          REFERRED
              .by(PeopleFixtures.MANAGER)
              .does(CaseScenario.done("request"))
              .by(PeopleFixtures.MANAGER)
              .does(new AgencyEvent.AgenciesNamed("r1", Set.of("police")))
              .by(PeopleFixtures.OFFICER)
              .does(CaseScenario.returns("police"));
      CaseScenario raised = asked.on("Wed 11 Mar 2026 14:00");
      assertFalse(hasAccess(raised, PeopleFixtures.CHIEF));
      CaseScenario up = raised.by(PeopleFixtures.DIRECTOR).does(disagree());
      assertTrue(
          hasAccess(up, PeopleFixtures.CHIEF), accessReasons(up, PeopleFixtures.CHIEF).toString());
      assertTrue(accessReasons(up, PeopleFixtures.CHIEF).get(0).contains("a disagreement on"));
    }

    private static JournalEvent disagree() {
      return new DecisionEvent.DisagreementRaised(
          "r1", "what-next", because("They differ."), Optional.of(CaseScenario.fullPanel()));
    }

    @Test
    void not_for_a_user_whose_post_has_ended_or_who_has_no_role() {
      assertFalse(hasAccess(REFERRED, PeopleFixtures.FORMER_NURSE));
      assertFalse(hasAccess(REFERRED, PeopleFixtures.STRANGER));
    }
  }

  @Nested
  class By_seat {
    private final CaseScenario listed = REFERRED.by(PeopleFixtures.MANAGER).does(planned());

    @Test
    void for_members_of_a_body_that_is_to_decide_or_has_it_on_an_agenda() {
      assertEquals(
          List.of("Review Panel has “What happens next”"),
          accessReasons(REFERRED, PeopleFixtures.NURSE));
      assertEquals(
          List.of("Review Panel has the case on an agenda"),
          accessReasons(listed, PeopleFixtures.NURSE));
      assertEquals(
          List.of(),
          accessReasons(REFERRED, PeopleFixtures.CHIEF),
          "the executive decides nothing yet");
    }

    @Test
    void for_a_deputy_as_for_the_member() {
      CaseScenario health =
          staffed(CaseScenario.referred(CaseScenario.blank("Mon 2 Mar 2026 9:00"), false));
      assertTrue(
          accessReasons(health, PeopleFixtures.SERGEANT)
              .contains("Review Panel has “What happens next”"));
    }

    @Test
    void for_a_seat_that_only_some_cases_have_when_this_one_has_it() {
      assertFalse(
          hasAccess(listed, PeopleFixtures.HEAD),
          "it is not known whether the child goes to school");
      CaseScenario schools =
          listed
              .by(PeopleFixtures.MANAGER)
              .does(CaseScenario.fact("school-age", CaseScenario.yes()));
      assertTrue(hasAccess(schools, PeopleFixtures.HEAD));
      CaseScenario baby =
          listed
              .by(PeopleFixtures.MANAGER)
              .does(CaseScenario.fact("school-age", CaseScenario.no()));
      assertFalse(hasAccess(baby, PeopleFixtures.HEAD));
    }

    @Test
    void and_still_once_the_body_has_decided() {
      CaseScenario decided = staffed(CaseScenario.referred().decided("nothing"));
      assertTrue(hasAccess(decided, PeopleFixtures.NURSE));
    }
  }

  @Nested
  class By_agency {
    @Test
    void for_the_agency_that_referred_and_for_those_that_are_named() {
      assertTrue(hasAccess(REFERRED, PeopleFixtures.OFFICER));
      assertFalse(hasAccess(REFERRED, PeopleFixtures.CLERK));
      CaseScenario asked = staffed(CaseScenario.referred().asked());
      assertTrue(
          accessReasons(asked, PeopleFixtures.NURSE)
              .contains("Northshire ICB is involved in the case"));
    }

    @Test
    void but_the_scrutineer_speaks_for_none() {
      CaseScenario asked = staffed(CaseScenario.referred().asked());
      assertEquals(
          List.of("Independent Scrutineer"), accessReasons(asked, PeopleFixtures.SCRUTINEER));
    }
  }

  @Nested
  class On_request {
    private final CaseScenario asked =
        REFERRED
            .by(PeopleFixtures.CLERK)
            .does(new AccessRequested(PeopleFixtures.CLERK, because("A sibling.")));
    private final CaseScenario given =
        asked.by(PeopleFixtures.MANAGER).does(given("Mon 9 Mar 2026"));

    private static AccessGranted given(String until) {
      return new AccessGranted(PeopleFixtures.CLERK, day(until), Map.of());
    }

    @Test
    void which_gives_no_access_until_it_is_granted() {
      assertFalse(hasAccess(asked, PeopleFixtures.CLERK));
      assertEquals(
          Optional.of("A sibling."),
          AccessEngine.access(asked.caseFile()).waiting().get(PeopleFixtures.CLERK).reason());
      assertEquals(
          List.of("Access granted until 9 March 2026"), accessReasons(given, PeopleFixtures.CLERK));
    }

    @Test
    void and_expires_after_its_last_day_with_no_entry() {
      assertTrue(hasAccess(given.on("Mon 9 Mar 2026 23:59"), PeopleFixtures.CLERK));
      assertFalse(hasAccess(given.on("Tue 10 Mar 2026 0:00"), PeopleFixtures.CLERK));
    }

    @Test
    void and_may_be_withdrawn_or_refused() {
      assertFalse(
          hasAccess(
              given
                  .by(PeopleFixtures.MANAGER)
                  .does(new AccessRevoked(PeopleFixtures.CLERK, Map.of())),
              PeopleFixtures.CLERK));
      CaseScenario refused =
          asked
              .by(PeopleFixtures.MANAGER)
              .does(new AccessRefused(PeopleFixtures.CLERK, because("No need.")));
      assertFalse(hasAccess(refused, PeopleFixtures.CLERK));
      assertTrue(AccessEngine.access(refused.caseFile()).waiting().isEmpty());
    }

    @Test
    void is_asked_with_a_reason_and_for_oneself() {
      assertMessages(
          REFERRED
              .by(PeopleFixtures.CLERK)
              .isRefused(new AccessRequested(PeopleFixtures.CLERK, Map.of())),
          "Enter why you need access.");
      assertMessages(
          REFERRED
              .by(PeopleFixtures.MANAGER)
              .isRefused(new AccessRequested(PeopleFixtures.CLERK, because("A sibling."))),
          "This case has no panel for them to join.");
      assertMessages(
          REFERRED
              .by(PeopleFixtures.CLERK)
              .isRefused(new AccessRequested(PeopleFixtures.MANAGER, because("A sibling."))),
          "You cannot request access for another person.");
    }

    @Test
    void is_answered_by_the_business_unit_for_a_time_and_only_when_it_was_asked() {
      assertMessages(
          asked.by(PeopleFixtures.DIRECTOR).isRefused(given("Mon 9 Mar 2026")),
          "Access requests are decided by the business unit.");
      assertMessages(
          REFERRED.by(PeopleFixtures.MANAGER).isRefused(given("Mon 9 Mar 2026")),
          "That person has no access request awaiting a decision.");
      assertMessages(
          asked.by(PeopleFixtures.MANAGER).isRefused(given("Sun 1 Mar 2026")),
          "The end date must be today or in the future.");
      assertMessages(
          asked.by(PeopleFixtures.MANAGER).isRefused(given("Thu 4 Mar 2027")),
          "The end date must be on or before 3 March 2027.");
    }

    @Test
    void is_not_granted_to_a_user_with_a_conflict_of_interest() {
      CaseScenario excluded =
          asked
              .by(PeopleFixtures.MANAGER)
              .does(new ConflictDeclared(PeopleFixtures.CLERK, Map.of()));
      assertMessages(
          excluded.by(PeopleFixtures.MANAGER).isRefused(given("Mon 9 Mar 2026")),
          "That person has a conflict of interest in this case.");
    }
  }

  @Nested
  class And_never_with_a_conflict_of_interest {
    private static CaseScenario excluded(PersonId person) {
      return REFERRED.by(person).does(new ConflictDeclared(person, because("A relative.")));
    }

    @Test
    void whatever_other_reason_for_access_exists() {
      for (PersonId person :
          List.of(
              PeopleFixtures.MANAGER,
              PeopleFixtures.SCRUTINEER,
              PeopleFixtures.DIRECTOR,
              PeopleFixtures.OFFICER)) {
        assertTrue(hasAccess(REFERRED, person));
        assertEquals(List.of(), accessReasons(excluded(person), person), person.value());
      }
    }

    @Test
    void until_another_user_records_that_it_has_ended() {
      CaseScenario excluded = excluded(PeopleFixtures.OFFICER);
      JournalEvent ended = new ConflictEnded(PeopleFixtures.OFFICER, Map.of());
      assertEquals(1, excluded.by(PeopleFixtures.OFFICER).isRefused(ended).size());
      assertTrue(
          hasAccess(excluded.by(PeopleFixtures.MANAGER).does(ended), PeopleFixtures.OFFICER));
    }

    @Test
    void which_a_chair_but_not_a_member_may_declare_for_another() {
      CaseScenario listed = REFERRED.by(PeopleFixtures.MANAGER).does(planned());
      JournalEvent of = new ConflictDeclared(PeopleFixtures.NURSE, Map.of());
      assertFalse(hasAccess(listed.by(PeopleFixtures.DIRECTOR).does(of), PeopleFixtures.NURSE));
      assertEquals(1, listed.by(PeopleFixtures.INSPECTOR).isRefused(of).size());
    }

    @Test
    void but_the_last_of_the_business_unit_stays() {
      CaseScenario caseScenario = excluded(ASSISTANT);
      assertMessages(
          caseScenario
              .by(PeopleFixtures.MANAGER)
              .isRefused(new ConflictDeclared(PeopleFixtures.MANAGER, Map.of())),
          "This would leave no one in the business unit able to open the case.");
    }

    @Test
    void and_the_lists_reflect_that() {
      Parties parties =
          AccessEngine.parties(
              excluded(PeopleFixtures.OFFICER).caseFile(),
              excluded(PeopleFixtures.OFFICER).assessment());
      assertEquals(Set.of(PeopleFixtures.OFFICER), parties.excluded());
    }
  }

  @Nested
  class At_a_meeting {
    @Test
    void a_person_with_a_conflict_in_the_case_stands_aside_from_its_item() {
      MeetingScenario sessions =
          MeetingScenario.ofThePanel().with(PeopleFixtures.DIRECTOR, PeopleFixtures.INSPECTOR);
      BodyFile.CaseSummary summary = sessions.bodyFile().cases().get("baby");
      BodyFile.CaseSummary without =
          new BodyFile.CaseSummary(
              summary.facts(),
              summary.versions(),
              summary.types(),
              any -> Set.of(PeopleFixtures.INSPECTOR),
              person -> false,
              summary.leftAgenda(),
              summary.guests());
      BodyFile bodyFile = sessions.bodyFile();
      BodyFile knowing =
          new BodyFile(
              bodyFile.body(),
              bodyFile.journal(),
              bodyFile.frameworks(),
              bodyFile.calendar(),
              bodyFile.appointments(),
              Map.of("baby", without, "school", bodyFile.cases().get("school")));
      MeetingScenario then = new MeetingScenario(knowing, sessions.now());
      assertEquals(1, then.item("baby").sitting().withdrawn());
      assertEquals(0, then.item("school").sitting().withdrawn());
    }

    @Test
    void a_person_is_invited_to_one_item_and_only_once() {
      AgendaEvent.InvitedToItem invited =
          new AgendaEvent.InvitedToItem("m1", "baby", PeopleFixtures.HEAD);
      MeetingScenario sessions =
          MeetingScenario.ofThePanel().by(PeopleFixtures.MANAGER).records(invited);
      assertEquals(List.of(PeopleFixtures.HEAD), sessions.item("baby").invited());
      assertEquals(List.of(), sessions.item("school").invited());
      assertEquals(1, sessions.by(PeopleFixtures.MANAGER).isRefused(invited).size());
      MeetingScenario ended =
          sessions
              .by(PeopleFixtures.MANAGER)
              .records(new AgendaEvent.InvitationEnded("m1", "baby", PeopleFixtures.HEAD));
      assertEquals(List.of(), ended.item("baby").invited());
    }
  }
}
