package org.candour.engine;

import static org.candour.domain.body.AttendanceClass.INVITEE;
import static org.candour.domain.body.AttendanceClass.MEMBER;
import static org.candour.engine.CaseScenario.assertMessages;
import static org.candour.engine.CaseScenario.chairedBy;
import static org.candour.engine.CaseScenario.decides;
import static org.candour.engine.CaseScenario.fullPanel;
import static org.candour.engine.MeetingScenario.arrives;
import static org.candour.engine.MeetingScenario.leaves;
import static org.candour.engine.MeetingScenario.standsAside;
import static org.candour.engine.MeetingScenario.takesTheChair;
import static org.candour.engine.TestDates.at;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Optional;
import org.candour.domain.journal.DecisionEvent;
import org.candour.domain.journal.EntryFlag;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.Sitting;
import org.candour.domain.quorum.vote.Ballot;
import org.candour.domain.rule.Enforcement;
import org.candour.domain.rule.Reason;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

@DisplayName("A panel decides under the chair that the framework names for the case")
class ChairSelectionTest {
  private static final Sitting UNCHAIRED =
      CaseScenario.sitting("panel", fullPanel().present(), Ballot.AYE);

  private static CaseScenario ready(CaseScenario begun) {
    return begun.returned().on("Wed 11 Mar 2026 14:00");
  }

  @Nested
  class A_decision {
    private final CaseScenario living = ready(CaseScenario.referred());

    @Test
    void is_refused_while_no_chair_is_recorded() {
      List<Reason> refused =
          living.by(PeopleFixtures.MANAGER).isRefused(decides("review", UNCHAIRED));

      assertMessages(
          refused,
          "Review Panel: No chair is recorded for this meeting. The chair for this"
              + " case is the Director of Children's Services.");
      assertEquals(Optional.of(Northshire.CHAIR), refused.get(0).rule());
      assertEquals(Optional.of("chair"), refused.get(0).field());
    }

    @Test
    void is_refused_under_the_wrong_chair() {
      assertMessages(
          living
              .by(PeopleFixtures.MANAGER)
              .isRefused(decides("review", chairedBy(PeopleFixtures.NURSE, fullPanel()))),
          "Review Panel: Member for icb cannot chair. The chair for this case is the"
              + " Director of Children's Services.");
    }

    @Test
    void is_not_chaired_by_a_person_who_stands_aside() {
      Sitting aside =
          chairedBy(
              PeopleFixtures.DIRECTOR,
              CaseScenario.sitting(
                  "panel",
                  fullPanel().present().stream()
                      .filter(a -> !a.person().equals(PeopleFixtures.DIRECTOR))
                      .toList(),
                  Ballot.AYE));

      assertTrue(
          CaseScenario.messages(
                  living.by(PeopleFixtures.MANAGER).isRefused(decides("review", aside)))
              .contains(
                  "Review Panel: The chair has declared an interest in this item and"
                      + " cannot chair it. The chair for this case is the Director of Children's"
                      + " Services."));
    }

    @Test
    void is_flagged_but_valid_if_the_rule_only_reminds_or_warns() {
      for (Enforcement level : List.of(Enforcement.REMIND, Enforcement.WARN)) {
        CaseScenario blank =
            CaseScenario.blank(Northshire.withChairEnforcement(level), "Mon 2 Mar 2026 9:00");
        CaseScenario decided =
            ready(CaseScenario.referred(blank, false))
                .by(PeopleFixtures.MANAGER)
                .does(decides("review", chairedBy(PeopleFixtures.NURSE, fullPanel())));

        assertTrue(decided.last().effective());
        assertTrue(
            decided
                .flagged(EntryFlag.Kind.NOTE)
                .contains(
                    "Review Panel: Member for icb cannot chair. The chair for"
                        + " this case is the Director of Children's Services."));
      }
    }

    @Test
    void needs_attention_if_the_chair_turns_out_to_have_been_absent() {
      CaseScenario decided = living.by(PeopleFixtures.MANAGER).does(decides("review", fullPanel()));
      CaseScenario corrected =
          decided
              .by(PeopleFixtures.MANAGER)
              .does(
                  new DecisionEvent.AttendanceCorrected(
                      "r1", "what-next", "panel", "m1", "i1", UNCHAIRED));

      assertEquals(List.of(), decided.assessment().findings());
      assertTrue(
          corrected
              .assessment()
              .findings()
              .get(0)
              .reason()
              .message()
              .contains("No chair is recorded"));
    }
  }

  @Nested
  class The_chair_of_a_meeting {
    private final MeetingScenario full =
        MeetingScenario.ofThePanel()
            .with(PeopleFixtures.DIRECTOR, PeopleFixtures.INSPECTOR, PeopleFixtures.NURSE);
    private final MeetingScenario chaired =
        full.by(PeopleFixtures.MANAGER).records(takesTheChair(PeopleFixtures.DIRECTOR));

    @Test
    void is_the_person_who_took_it_last() {
      assertEquals(Optional.empty(), full.status().chair());
      assertEquals(Optional.of(PeopleFixtures.DIRECTOR), chaired.status().chair());
      assertEquals(
          Optional.of(PeopleFixtures.INSPECTOR),
          chaired
              .by(PeopleFixtures.MANAGER)
              .records(takesTheChair(PeopleFixtures.INSPECTOR))
              .status()
              .chair());
      assertEquals(Optional.of(PeopleFixtures.DIRECTOR), chaired.item("school").sitting().chair());
    }

    @Test
    void is_empty_while_they_are_away() {
      MeetingScenario left =
          chaired.by(PeopleFixtures.MANAGER).records(leaves(PeopleFixtures.DIRECTOR));

      assertEquals(Optional.empty(), left.status().chair());
      assertEquals(
          Optional.of(PeopleFixtures.DIRECTOR),
          left.by(PeopleFixtures.MANAGER)
              .records(arrives(PeopleFixtures.DIRECTOR, MEMBER))
              .status()
              .chair());
    }

    @Test
    void is_validated_item_by_item() {
      assertEquals(Optional.empty(), chaired.item("school").underChair());
      assertEquals(
          "Review Panel: Director of Children's Services (Northshire Council) cannot"
              + " chair. The chair for this case is the Detective Chief Inspector, because the"
              + " child died.",
          chaired.item("baby").underChair().orElseThrow().message());
      assertEquals(List.of(PeopleFixtures.DIRECTOR), chaired.item("school").mayChair());
      assertEquals(List.of(PeopleFixtures.INSPECTOR), chaired.item("baby").mayChair());
    }

    @Test
    void does_not_chair_an_item_they_stand_aside_from() {
      MeetingScenario aside =
          chaired
              .by(PeopleFixtures.DIRECTOR)
              .records(standsAside("school", PeopleFixtures.DIRECTOR));

      assertTrue(aside.item("school").underChair().isPresent());
      assertFalse(aside.item("school").mayChair().contains(PeopleFixtures.DIRECTOR));
    }

    @Test
    void may_hold_the_post_that_chairs_and_no_seat() {
      MeetingScenario invited =
          MeetingScenario.ofThePanel()
              .by(PeopleFixtures.MANAGER)
              .records(arrives(PeopleFixtures.DIRECTOR, INVITEE))
              .by(PeopleFixtures.MANAGER)
              .records(takesTheChair(PeopleFixtures.DIRECTOR));

      assertEquals(Optional.empty(), invited.item("school").underChair());
    }

    @Test
    void is_taken_only_by_a_person_who_is_present() {
      assertMessages(
          full.by(PeopleFixtures.MANAGER).isRefused(takesTheChair(PeopleFixtures.HEAD)),
          "That person is not recorded as present at that time.");
    }

    @Test
    void counts_by_when_it_was_taken_and_not_by_when_it_was_typed_up() {
      MeetingScenario typedUp =
          full.on("Wed 11 Mar 2026 16:00")
              .by(PeopleFixtures.MANAGER)
              .reports(at("Wed 11 Mar 2026 15:00"), takesTheChair(PeopleFixtures.INSPECTOR))
              .by(PeopleFixtures.MANAGER)
              .reports(at("Wed 11 Mar 2026 14:30"), takesTheChair(PeopleFixtures.DIRECTOR));

      assertEquals(Optional.empty(), typedUp.statusAt("Wed 11 Mar 2026 14:29").chair());
      assertEquals(
          Optional.of(PeopleFixtures.DIRECTOR), typedUp.statusAt("Wed 11 Mar 2026 14:59").chair());
      assertEquals(Optional.of(PeopleFixtures.INSPECTOR), typedUp.status().chair());
    }

    @Test
    void that_was_recorded_wrongly_is_withdrawn() {
      JournalEvent withdrawn = CaseScenario.withdraws(chaired.last().sequence());

      assertEquals(
          Optional.empty(), chaired.by(PeopleFixtures.MANAGER).records(withdrawn).status().chair());
    }
  }

  @Nested
  class When_no_eligible_chair_is_present {
    private final MeetingScenario two =
        MeetingScenario.ofThePanel().with(PeopleFixtures.INSPECTOR, PeopleFixtures.NURSE);

    @Test
    void those_with_a_seat_choose_one_of_them() {
      MeetingScenario chosen =
          two.by(PeopleFixtures.MANAGER).records(takesTheChair(PeopleFixtures.NURSE));

      assertEquals(
          List.of(PeopleFixtures.INSPECTOR, PeopleFixtures.NURSE), two.item("school").mayChair());
      assertEquals(
          "The chair for this case is the Director of Children's Services. No eligible"
              + " chair is present, so the members choose one of their number.",
          two.item("school").chair());
      assertTrue(two.item("school").underChair().isPresent());
      assertEquals(Optional.empty(), chosen.item("school").underChair());
    }

    @Test
    void no_substitute_chairs_an_item_whose_eligible_chair_is_present() {
      MeetingScenario chosen =
          two.by(PeopleFixtures.MANAGER).records(takesTheChair(PeopleFixtures.NURSE));

      assertEquals(List.of(PeopleFixtures.INSPECTOR), chosen.item("baby").mayChair());
      assertTrue(chosen.item("baby").underChair().isPresent());
    }

    @Test
    void the_same_applies_when_the_eligible_chair_stands_aside() {
      MeetingScenario aside =
          two.with(PeopleFixtures.DIRECTOR)
              .by(PeopleFixtures.DIRECTOR)
              .records(standsAside("school", PeopleFixtures.DIRECTOR))
              .by(PeopleFixtures.MANAGER)
              .records(takesTheChair(PeopleFixtures.NURSE));

      assertEquals(Optional.empty(), aside.item("school").underChair());
    }
  }
}
