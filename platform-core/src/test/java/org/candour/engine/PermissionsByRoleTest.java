package org.candour.engine;

import static org.candour.engine.CaseScenario.answers;
import static org.candour.engine.CaseScenario.assertMessages;
import static org.candour.engine.CaseScenario.decides;
import static org.candour.engine.CaseScenario.done;
import static org.candour.engine.CaseScenario.fact;
import static org.candour.engine.CaseScenario.fullPanel;
import static org.candour.engine.CaseScenario.no;
import static org.candour.engine.CaseScenario.notified;
import static org.candour.engine.CaseScenario.opened;
import static org.candour.engine.CaseScenario.returns;
import static org.candour.engine.CaseScenario.yes;
import static org.candour.engine.TestDates.on;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.candour.domain.framework.FrameworkHistory;
import org.candour.domain.journal.AccessEvent;
import org.candour.domain.journal.AgencyEvent;
import org.candour.domain.journal.DecisionEvent;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.ReviewEvent;
import org.candour.domain.rule.Reason;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

@DisplayName("Permissions depend on the user's roles on that day")
class PermissionsByRoleTest {
  private final CaseScenario story = CaseScenario.referred();

  private CaseScenario told() {
    return story.by(PeopleFixtures.DIRECTOR).does(notified(yes()));
  }

  @Nested
  class A_duty {
    @Test
    void of_a_post_is_done_only_by_its_holder() {
      List<Reason> refused = story.by(PeopleFixtures.CLERK).isRefused(notified(yes()));

      assertMessages(refused, "Only the Director can do this: “Notify the national panel”.");
      assertEquals(Reason.Kind.AUTHORITY, refused.get(0).kind());
      assertEquals(
          Optional.of(
              "Ask the Director, or ask the business unit to record it if it has already"
                  + " happened."),
          refused.get(0).remedy());
      assertTrue(story.by(PeopleFixtures.DIRECTOR).does(notified(yes())).last().effective());
    }

    @Test
    void of_an_agency_is_done_by_anybody_who_works_for_it() {
      assertEquals(1, story.by(PeopleFixtures.CLERK).isRefused(done("log")).size());
      assertTrue(story.by(PeopleFixtures.OFFICER).does(done("log")).last().effective());
    }

    @Test
    void of_agencies_of_a_kind_is_done_by_anybody_who_works_for_one_of_them() {
      assertEquals(1, told().by(PeopleFixtures.OFFICER).isRefused(done("records")).size());
      assertTrue(told().by(PeopleFixtures.CLERK).does(done("records")).last().effective());
    }

    @Test
    void is_no_longer_done_by_who_held_the_post_before() {
      assertEquals(1, told().by(PeopleFixtures.FORMER_NURSE).isRefused(done("records")).size());
    }
  }

  @Nested
  class The_business_unit {
    @Test
    void is_defined_by_todays_version_whatever_date_is_given() {
      FrameworkHistory handedOver =
          new FrameworkHistory(
              List.of(
                  Northshire.runBy("director", 1, "Thu 1 Jan 2026"),
                  Northshire.runBy("manager", 2, "Mon 2 Mar 2026")));
      CaseScenario begun =
          CaseScenario.referred(CaseScenario.of(handedOver, "Mon 2 Mar 2026 9:00"), false);
      JournalEvent given =
          new AccessEvent.AccessGranted(
              PeopleFixtures.CLERK, TestDates.day("Fri 3 Apr 2026"), Map.of());
      assertEquals(
          List.of(),
          begun.by(PeopleFixtures.MANAGER).isRefused(given).stream()
              .filter(r -> r.kind() == Reason.Kind.AUTHORITY)
              .toList());
      for (String day : List.of("Fri 27 Feb 2026", "Mon 2 Mar 2026")) {
        assertTrue(
            begun.by(PeopleFixtures.DIRECTOR).isRefusedToReport(TestDates.on(day), given).stream()
                .anyMatch(r -> r.kind() == Reason.Kind.AUTHORITY),
            day);
        assertTrue(
            begun
                .by(PeopleFixtures.DIRECTOR)
                .isRefusedToReport(
                    TestDates.on(day), CaseScenario.corrects(1, "abuse", CaseScenario.no()))
                .stream()
                .anyMatch(r -> r.kind() == Reason.Kind.AUTHORITY),
            day);
      }
    }

    @Test
    void may_not_act_for_them() {
      List<Reason> refused = story.by(PeopleFixtures.MANAGER).isRefused(notified(yes()));

      assertEquals(
          Optional.of(
              "If they have already done it, record it as a past event and enter the date."),
          refused.get(0).remedy());
    }

    @Test
    void may_report_an_agencys_answer_and_not_give_it() {
      CaseScenario asked = CaseScenario.referred().asked();

      assertMessages(
          asked.by(PeopleFixtures.MANAGER).isRefused(returns("police")),
          "Only Northshire Police can do this: “Return what you hold”.");
      assertTrue(
          asked
              .by(PeopleFixtures.MANAGER)
              .reports(on("Mon 2 Mar 2026"), returns("police"))
              .last()
              .effective());
    }

    @Test
    void records_the_answer_of_an_external_party() {
      CaseScenario agreed =
          CaseScenario.referred()
              .decided("review")
              .by(PeopleFixtures.SCRUTINEER)
              .does(answers("scrutiny", "agree"));

      assertEquals(
          1, agreed.by(PeopleFixtures.DIRECTOR).isRefused(answers("national", "accepted")).size());
      assertTrue(
          agreed
              .by(PeopleFixtures.MANAGER)
              .does(answers("national", "accepted"))
              .last()
              .effective());
    }

    @Test
    void alone_names_the_agencies_that_are_asked() {
      assertMessages(
          story
              .by(PeopleFixtures.DIRECTOR)
              .isRefused(new AgencyEvent.AgenciesNamed("r1", Set.of("police"))),
          "Only the business unit can add agencies to a review.");
    }
  }

  @Nested
  class A_decision {
    @Test
    void of_a_body_is_recorded_by_a_member_who_was_there() {
      CaseScenario ready = CaseScenario.referred().returned().on("Wed 11 Mar 2026 14:00");

      assertMessages(
          ready.by(PeopleFixtures.SERGEANT).isRefused(decides("review", fullPanel())),
          "A decision of the Review Panel can only be recorded by the business unit or"
              + " a member who attended.");
      assertFalse(
          ready.by(PeopleFixtures.NURSE).does(decides("review", fullPanel())).last().effective());
      assertTrue(
          ready
              .by(PeopleFixtures.DIRECTOR)
              .does(decides("review", fullPanel()))
              .last()
              .effective());
    }

    @Test
    void of_a_body_requires_a_meeting() {
      CaseScenario ready = CaseScenario.referred().returned().on("Wed 11 Mar 2026 14:00");

      assertMessages(
          ready
              .by(PeopleFixtures.MANAGER)
              .isRefused(decides("review", Optional.empty(), Optional.empty())),
          "“What happens next” is decided by the Review Panel at a meeting.");
    }

    @Test
    void of_one_body_is_not_taken_by_another() {
      CaseScenario ready = CaseScenario.referred().returned().on("Wed 11 Mar 2026 14:00");
      var forum =
          CaseScenario.sitting(
              "forum", fullPanel().present(), org.candour.domain.quorum.vote.Ballot.AYE);

      assertTrue(
          CaseScenario.messages(
                  ready.by(PeopleFixtures.MANAGER).isRefused(decides("review", forum)))
              .contains(
                  "This is not a meeting of the Review Panel, which decides “What happens"
                      + " next”."));
    }

    @Test
    void of_the_chair_is_taken_by_the_chair_for_that_case() {
      JournalEvent method =
          new DecisionEvent.DecisionMade(
              "r1", "method", "workshop", Map.of(), Optional.empty(), Optional.empty());

      assertEquals(1, story.by(PeopleFixtures.INSPECTOR).isRefused(method).size());
      assertTrue(story.by(PeopleFixtures.DIRECTOR).does(method).last().effective());

      CaseScenario death = CaseScenario.referredAfterADeath();
      assertEquals(1, death.by(PeopleFixtures.DIRECTOR).isRefused(method).size());
      assertTrue(death.by(PeopleFixtures.INSPECTOR).does(method).last().effective());
    }
  }

  @Nested
  class A_referral {
    private final CaseScenario blank = CaseScenario.blank("Mon 2 Mar 2026 9:00");

    @Test
    void is_made_for_ones_own_agency() {
      CaseScenario child =
          blank
              .by(PeopleFixtures.CLERK)
              .does(new ReviewEvent.CaseOpened("NS-1"), fact("child", yes()));

      assertMessages(
          child.by(PeopleFixtures.CLERK).isRefused(opened("rapid", "police")),
          "You can only make a referral for your own agency. You have no role with"
              + " Northshire Police.");
      assertTrue(child.by(PeopleFixtures.CLERK).does(opened("rapid", "icb")).last().effective());
    }

    @Test
    void is_made_by_those_the_framework_names() {
      List<Reason> refused =
          story
              .by(PeopleFixtures.CLERK)
              .isRefused(new ReviewEvent.ReviewOpened("r2", "forum-review", "icb", Map.of()));

      assertMessages(refused, "A referral for “Forum review” must come from the Director.");
      assertTrue(
          story
              .by(PeopleFixtures.DIRECTOR)
              .does(new ReviewEvent.ReviewOpened("r2", "forum-review", "council", Map.of()))
              .last()
              .effective());
    }

    @Test
    void names_a_known_type_and_a_known_agency() {
      assertMessages(
          story.by(PeopleFixtures.CLERK).isRefused(opened("rapids", "icb")),
          "The policy has no type of review called “rapids”. Did you mean “rapid”?");
      assertTrue(
          CaseScenario.messages(
                  story.by(PeopleFixtures.MANAGER).isRefused(opened("rapid", "polcie")))
              .contains("The policy has no agency called “polcie”. Did you mean “police”?"));
    }

    @Test
    void opens_a_review_once_and_a_case_once() {
      assertMessages(
          story.by(PeopleFixtures.OFFICER).isRefused(opened("rapid", "police")),
          "This case already has that review.");
      assertMessages(
          story.by(PeopleFixtures.OFFICER).isRefused(new ReviewEvent.CaseOpened("NS-2")),
          "This case has already been opened.");
    }
  }

  @Nested
  class A_user_without_a_role {
    @Test
    void cannot_even_record_a_fact() {
      assertMessages(
          story.by(PeopleFixtures.STRANGER).isRefused(fact("died", no())),
          "You do not have a role in this partnership.");
      assertEquals(1, story.by(PeopleFixtures.FORMER_NURSE).isRefused(fact("died", no())).size());
    }
  }
}
