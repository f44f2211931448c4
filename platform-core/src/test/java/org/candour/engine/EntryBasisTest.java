package org.candour.engine;

import static org.candour.engine.CaseScenario.assertMessages;
import static org.candour.engine.CaseScenario.decides;
import static org.candour.engine.CaseScenario.fact;
import static org.candour.engine.CaseScenario.fullPanel;
import static org.candour.engine.CaseScenario.no;
import static org.candour.engine.CaseScenario.notified;
import static org.candour.engine.CaseScenario.panel;
import static org.candour.engine.CaseScenario.yes;
import static org.candour.engine.TestDates.at;
import static org.candour.engine.TestDates.on;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.domain.criteria.Answer;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.DecisionEvent;
import org.candour.domain.journal.EntryFlag;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.ReviewEvent;
import org.candour.domain.rule.Reason;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.validation.Ruling;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

@DisplayName("What is done here may be refused; what happened elsewhere is recorded")
class EntryBasisTest {
  private final CaseScenario ready = CaseScenario.referred().returned().on("Wed 11 Mar 2026 14:00");

  @Nested
  class An_act {

    @Test
    void is_refused_with_every_reason_at_once() {
      DecisionEvent.DecisionMade decision =
          new DecisionEvent.DecisionMade(
              "r1",
              "what-next",
              "adjourn",
              Map.of("reason", new Value.Text("Because.")),
              Optional.of(panel(PeopleFixtures.DIRECTOR, PeopleFixtures.NURSE)),
              Optional.of(3L));

      assertMessages(
          ((Ruling.Refused)
                  CaseScenario.referred()
                      .on("Wed 11 Mar 2026 14:00")
                      .by(PeopleFixtures.CLERK)
                      .ask(
                          org.candour.domain.journal.EntryBasis.ACT,
                          at("Thu 12 Mar 2026 9:00"),
                          decision))
              .reasons(),
          "The date and time must not be in the future. You entered 12 March 2026 at 9am.",
          "“Return what you hold” comes first, and it has not been recorded.",
          "“What happens next” does not have that option. Select one of: “review”,"
              + " Learning exercise, “nothing”.",
          "“Reasons” has no answer.",
          "This form has no question called “reason”. Did you mean “reasons”?",
          "That entry is not an earlier, invalid report of the same decision.",
          "Review Panel: Not quorate: 2 of 3 required representatives are present."
              + " There is no representative from the police.",
          "A decision of the Review Panel can only be recorded by the business unit or"
              + " a member who attended.");
    }

    @Test
    void that_is_refused_records_none_of_the_events_submitted_with_it() {
      Ruling ruling =
          ready
              .by(PeopleFixtures.MANAGER)
              .ask(
                  org.candour.domain.journal.EntryBasis.ACT,
                  at("Wed 11 Mar 2026 14:00"),
                  fact("places", new Value.Whole(3)),
                  fact("plaices", new Value.Whole(3)));

      assertMessages(
          ((Ruling.Refused) ruling).reasons(),
          "The policy has no fact called “plaices”. Did you mean “places”?");
    }

    @Test
    void cannot_be_in_the_past_which_needs_a_report() {
      for (org.candour.domain.time.EventTime past :
          List.of(at("Wed 11 Mar 2026 13:59"), on("Tue 10 Mar 2026"))) {
        Ruling ruling =
            ready
                .by(PeopleFixtures.DIRECTOR)
                .ask(org.candour.domain.journal.EntryBasis.ACT, past, notified(yes()));
        Reason refused = ((Ruling.Refused) ruling).reasons().get(0);

        assertEquals(
            "You cannot enter an earlier time for something you are doing now. You entered "
                + past.displayText()
                + ".",
            refused.message());
        assertEquals(Reason.Kind.INTEGRITY, refused.kind());
        assertTrue(refused.remedy().orElseThrow().contains("as a past event"));
      }
    }

    @Test
    void takes_the_journal_time_when_the_clock_lags_behind_it() {
      CaseScenario ahead = ready.by(PeopleFixtures.DIRECTOR).does(notified(yes()));
      CaseScenario lagging =
          ahead
              .on("Wed 11 Mar 2026 13:59")
              .by(PeopleFixtures.NURSE)
              .does(CaseScenario.done("records"));

      assertEquals(at("Wed 11 Mar 2026 14:00"), lagging.last().metadata().happened());
    }

    @Test
    void of_today_may_be_known_to_the_day_only() {
      Ruling ruling =
          ready
              .by(PeopleFixtures.DIRECTOR)
              .ask(
                  org.candour.domain.journal.EntryBasis.ACT,
                  on("Wed 11 Mar 2026"),
                  notified(yes()));

      assertTrue(ruling instanceof Ruling.Admitted);
    }
  }

  @Nested
  class A_report {
    @Test
    void that_follows_the_rules_has_the_same_effect_as_the_act() {
      CaseScenario story =
          ready
              .on("Thu 12 Mar 2026 9:00")
              .by(PeopleFixtures.MANAGER)
              .reports(at("Wed 11 Mar 2026 14:00"), decides("review", fullPanel()));

      assertEquals(StepStatus.State.MET, story.step("what-next").state());
      assertEquals(Optional.of(at("Wed 11 Mar 2026 14:00")), story.step("what-next").met());
      assertEquals(List.of(), story.assessment().findings());
    }

    @Test
    void cannot_be_in_the_future_either() {
      assertMessages(
          ready
              .by(PeopleFixtures.MANAGER)
              .isRefusedToReport(on("Thu 12 Mar 2026"), notified(yes())),
          "The date it happened must not be in the future. You entered 12 March 2026.");
    }

    @Test
    void is_refused_when_it_would_contradict_the_record() {
      JournalEvent twice = notified(yes());
      CaseScenario story = ready.by(PeopleFixtures.DIRECTOR).does(twice);

      assertMessages(
          story.by(PeopleFixtures.MANAGER).isRefusedToReport(on("Tue 10 Mar 2026"), twice),
          "“Notify the national panel” has already been recorded.");
    }

    @Nested
    class Of_a_rule_breach {
      private final CaseScenario breach =
          ready
              .by(PeopleFixtures.MANAGER)
              .reports(
                  on("Tue 10 Mar 2026"),
                  decides("review", panel(PeopleFixtures.DIRECTOR, PeopleFixtures.NURSE)));

      @Test
      void is_recorded_and_flagged_with_the_rule() {
        EntryFlag flag =
            breach.last().verdict().marks().stream()
                .filter(m -> m.kind() == EntryFlag.Kind.BREACH)
                .findFirst()
                .orElseThrow();

        assertEquals(Optional.of("NS-C-01"), flag.rule());
        assertTrue(flag.says().contains("There is no representative from the police."));
      }

      @Test
      void has_no_effect() {
        assertFalse(breach.last().effective());
        assertEquals(StepStatus.State.OPEN, breach.step("what-next").state());
        assertEquals(StepStatus.State.WAITS, breach.step("scrutiny").state());
      }

      @Test
      void needs_attention() {
        Assessment.Attention finding = breach.assessment().findings().get(0);

        assertEquals(breach.last().sequence(), finding.sequence());
        assertTrue(
            finding
                .reason()
                .message()
                .startsWith("Recorded, but not valid: Review Panel: Not quorate"));
        assertEquals(
            Optional.of(
                "Repeat the decision or task in line with the procedure. You can adopt"
                    + " what was already recorded."),
            finding.reason().remedy());
      }

      @Test
      void is_adopted_by_a_later_decision_that_keeps_the_rule() {
        long sequence = breach.last().sequence();
        CaseScenario adopted =
            breach
                .on("Thu 12 Mar 2026 10:00")
                .by(PeopleFixtures.MANAGER)
                .does(decides("review", Optional.of(fullPanel()), Optional.of(sequence)));

        assertEquals(StepStatus.State.MET, adopted.step("what-next").state());
        assertEquals(List.of(), adopted.assessment().findings());
      }

      @Test
      void is_not_adopted_by_another_decision_than_the_one_reported() {
        long sequence = breach.last().sequence();

        assertMessages(
            breach
                .by(PeopleFixtures.MANAGER)
                .isRefused(decides("nothing", Optional.of(fullPanel()), Optional.of(sequence))),
            "That entry is not an earlier, invalid report of the same decision.");
      }

      @Test
      void is_not_adopted_by_a_meeting_that_breaks_the_rule_again() {
        long sequence = breach.last().sequence();

        assertEquals(
            1,
            breach
                .by(PeopleFixtures.MANAGER)
                .isRefused(
                    decides(
                        "review",
                        Optional.of(panel(PeopleFixtures.DIRECTOR, PeopleFixtures.INSPECTOR)),
                        Optional.of(sequence)))
                .size());
      }

      @Test
      void no_longer_needs_attention_once_decided_otherwise() {
        CaseScenario otherwise =
            breach
                .on("Thu 12 Mar 2026 10:00")
                .by(PeopleFixtures.MANAGER)
                .does(decides("nothing", fullPanel()));

        assertEquals(List.of(), otherwise.assessment().findings());
      }
    }

    @Test
    void of_a_duty_no_longer_needs_attention_once_it_is_done_correctly() {
      CaseScenario story =
          ready.by(PeopleFixtures.MANAGER).reports(on("Tue 10 Mar 2026"), notified(no()));
      assertEquals(1, story.assessment().findings().size());
      assertEquals(StepStatus.State.OPEN, story.step("notice").state());

      assertEquals(
          List.of(),
          story.by(PeopleFixtures.DIRECTOR).does(notified(yes())).assessment().findings());
    }
  }

  @Nested
  class A_rule_that_asks_for_a_reason {
    private final CaseScenario early =
        CaseScenario.referred()
            .asked()
            .by(PeopleFixtures.DIRECTOR)
            .does(CaseScenario.returns("council"))
            .by(PeopleFixtures.OFFICER)
            .does(CaseScenario.returns("police"))
            .by(PeopleFixtures.CLERK)
            .does(CaseScenario.returns("icb"))
            .on("Tue 3 Mar 2026 9:00");

    @Test
    void refuses_the_act_without_one_and_asks_for_it() {
      List<Reason> refused =
          early.by(PeopleFixtures.MANAGER).isRefused(decides("review", fullPanel()));

      assertMessages(
          refused,
          "3 March 2026 at 9am is too early for “What happens next”. The earliest date"
              + " is 5 March 2026.");
      assertEquals(
          Optional.of(
              "Enter 5 March 2026 or later. To go ahead anyway, enter a reason. It will be"
                  + " saved in the history."),
          refused.get(0).remedy());
    }

    @Test
    void accepts_the_act_with_one_and_flags_it() {
      CaseScenario story =
          early
              .because("Another child is at risk.")
              .by(PeopleFixtures.MANAGER)
              .does(decides("review", fullPanel()));

      assertEquals(StepStatus.State.MET, story.step("what-next").state());
      assertEquals(1, story.flagged(EntryFlag.Kind.OVERRIDDEN).size());
    }

    @Test
    void is_not_met_by_a_blank_one() {
      assertEquals(
          1,
          early
              .because("  ")
              .by(PeopleFixtures.MANAGER)
              .isRefused(decides("review", fullPanel()))
              .size());
    }

    @Test
    void never_lets_through_what_another_rule_refuses() {
      assertEquals(
          List.of(Northshire.QUORUM.id()),
          early
              .because("Another child is at risk.")
              .by(PeopleFixtures.MANAGER)
              .isRefused(decides("review", panel(PeopleFixtures.DIRECTOR, PeopleFixtures.NURSE)))
              .stream()
              .map(r -> r.rule().orElseThrow().id())
              .toList());
    }
  }

  @Nested
  class A_step_with_a_prerequisite {
    @Test
    void needs_a_reason_to_be_done_early_however_weakly_its_own_rule_is_enforced() {
      assertMessages(
          CaseScenario.referred().by(PeopleFixtures.CLERK).isRefused(CaseScenario.done("records")),
          "“Notify the national panel” comes first, and it has not been recorded.");
    }
  }

  @Nested
  class A_fact {
    @Test
    void that_may_be_in_the_future_or_before_the_referral_is_accepted() {
      CaseScenario story =
          CaseScenario.referred()
              .by(PeopleFixtures.MANAGER)
              .does(fact("funeral", new Value.Moment(on("Fri 20 Mar 2026"))))
              .by(PeopleFixtures.MANAGER)
              .does(fact("aware", new Value.Moment(on("Mon 5 Jan 2026"))));

      assertEquals(
          Optional.of(on("Fri 20 Mar 2026")), story.assessment().facts().of("funeral").moment());
    }

    @Test
    void of_what_has_happened_cannot_lie_in_the_future() {
      assertEquals(
          1,
          CaseScenario.referred()
              .by(PeopleFixtures.MANAGER)
              .isRefused(fact("aware", new Value.Moment(on("Fri 20 Mar 2026"))))
              .size());
    }

    @Test
    void of_the_wrong_type_is_refused_with_the_expected_type() {
      assertMessages(
          CaseScenario.referred()
              .by(PeopleFixtures.MANAGER)
              .isRefused(fact("died", new Value.Text("on Monday"))),
          "“The child died” must be yes, no or not known");
      assertMessages(
          CaseScenario.referred()
              .by(PeopleFixtures.MANAGER)
              .isRefused(fact("kind", new Value.Choice("flood"))),
          "“Kind of incident” must be one of: “injury”, “fire”");
    }

    @Test
    void may_always_be_recorded_as_unknown() {
      CaseScenario story =
          CaseScenario.referred()
              .by(PeopleFixtures.MANAGER)
              .does(fact("kind", new Value.NotKnown()));
      assertEquals("Not known", story.assessment().facts().of("kind").displayText());
    }
  }

  @Nested
  class Each_entry_is_validated_once {
    @Test
    void and_stores_the_verdict_with_every_sub_condition_and_the_versions_used() {
      CaseScenario story = ready.by(PeopleFixtures.MANAGER).does(decides("review", fullPanel()));

      assertEquals(1, story.last().metadata().framework());
      assertEquals(3, story.last().metadata().calendar());
      assertEquals(Answer.YES, story.last().verdict().criteria().get("NS-E-02").answer());
      assertEquals(9, story.last().sequence());
    }

    @Test
    void and_a_review_keeps_the_version_it_began_under() {
      CaseScenario story =
          CaseScenario.referred()
              .on("Tue 2 Jun 2026 9:00")
              .by(PeopleFixtures.DIRECTOR)
              .does(notified(yes()));

      assertEquals(1, story.last().metadata().framework());
    }

    @Test
    void and_case_level_entries_use_the_version_in_force_that_day() {
      CaseScenario story =
          CaseScenario.referred()
              .on("Tue 2 Jun 2026 9:00")
              .by(PeopleFixtures.MANAGER)
              .does(fact("died", no()));

      assertEquals(2, story.last().metadata().framework());
    }

    @Test
    void and_nothing_is_recorded_before_what_was_recorded_already() {
      CaseScenario story = CaseScenario.referred().on("Sun 1 Mar 2026 9:00");

      story = story.by(PeopleFixtures.DIRECTOR).does(notified(yes()));
      assertEquals(at("Mon 2 Mar 2026 9:00").instant(), story.last().metadata().recorded());
      assertEquals(
          1,
          story
              .on("Sun 1 Mar 2026 10:00")
              .by(PeopleFixtures.DIRECTOR)
              .isRefused(notified(yes()))
              .size());
    }

    @Test
    void and_a_day_before_the_first_framework_cannot_be_validated() {
      CaseScenario story = CaseScenario.blank("Mon 2 Mar 2026 9:00");

      assertMessages(
          story
              .by(PeopleFixtures.OFFICER)
              .isRefusedToReport(
                  on("Wed 31 Dec 2025"), new ReviewEvent.CaseOpened("NS-1"), fact("died", no())),
          "No version of the partnership’s policy was in force on that date.");
    }
  }
}
