package org.candour.engine;

import static org.candour.engine.CaseScenario.assertMessages;
import static org.candour.engine.CaseScenario.chairedBy;
import static org.candour.engine.CaseScenario.decides;
import static org.candour.engine.CaseScenario.disagree;
import static org.candour.engine.CaseScenario.fullPanel;
import static org.candour.engine.CaseScenario.settles;
import static org.candour.engine.RuleFixtures.rule;
import static org.candour.engine.TestDates.at;
import static org.candour.engine.TestDates.on;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.domain.body.Attendee;
import org.candour.domain.criteria.Value;
import org.candour.domain.framework.Framework;
import org.candour.domain.journal.DecisionEvent;
import org.candour.domain.journal.EntryFlag;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.ProgressEvent;
import org.candour.domain.journal.Sitting;
import org.candour.domain.pathway.EscalationLevelFixture;
import org.candour.domain.pathway.EscalationPath;
import org.candour.domain.pathway.Owner;
import org.candour.domain.quorum.vote.Ballot;
import org.candour.domain.quorum.vote.Vote;
import org.candour.domain.rule.Reason;
import org.candour.domain.rule.Rule;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.CountingConvention;
import org.candour.domain.time.WorkingDays;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.assessment.Offer;
import org.candour.engine.assessment.StepStatus.State;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

/**
 * The Board has five working days. The Executive then settles the disagreement or escalates it to
 * the Chief Constable. The Board needs the council and the police, and is chaired by the Chief
 * Executive.
 */
@DisplayName("A disagreement escalated to a body")
class EscalationToBodyTest {
  private static final Rule FIVE = rule("NS-J-03", "The Board has five working days.");

  private static final Framework BOARD_FIRST =
      Northshire.withEscalationPath(
          new EscalationPath(
              "up",
              "Where a disagreement goes",
              Northshire.DISPUTE,
              List.of(
                  new EscalationPath.EscalationLevel(
                      List.of(
                          new EscalationPath.Route(
                              Optional.empty(), new Owner.OfBody("board", "the Board"))),
                      Optional.of(new WorkingDays(5, CountingConvention.RECEIPT_IS_DAY_0)),
                      Optional.of(FIVE)),
                  EscalationLevelFixture.of(
                      Optional.empty(), new Owner.OfBody("executive", "the Executive")),
                  EscalationLevelFixture.of(
                      Optional.empty(), new Owner.HolderOf("commissioner", "the Chief Constable"))),
              List.of()));

  private final CaseScenario up =
      CaseScenario.referredUnder(BOARD_FIRST)
          .returned()
          .on("Wed 11 Mar 2026 14:00")
          .by(PeopleFixtures.MANAGER)
          .does(disagree());

  private static Sitting meeting(String body, PersonId... people) {
    List<Attendee> present =
        Stream.of(people).flatMap(person -> CaseScenario.seated(body, person).stream()).toList();
    return chairedBy(people[0], CaseScenario.sitting(body, present, Ballot.AYE));
  }

  private static Optional<Sitting> quorate() {
    return Optional.of(
        meeting("board", PeopleFixtures.CHIEF, PeopleFixtures.COMMISSIONER, PeopleFixtures.NURSE));
  }

  private static Optional<Sitting> withoutThePolice() {
    return Optional.of(meeting("board", PeopleFixtures.CHIEF, PeopleFixtures.NURSE));
  }

  private static Optional<Sitting> executive() {
    return Optional.of(
        meeting(
            "executive", PeopleFixtures.CHIEF, PeopleFixtures.COMMISSIONER, PeopleFixtures.NURSE));
  }

  private static JournalEvent escalates(int rung, Optional<Sitting> sitting) {
    return new DecisionEvent.DisagreementEscalated(
        "r1", "what-next", rung, Map.of("reason", new Value.Text("No way was found.")), sitting);
  }

  private static JournalEvent planned(String body) {
    return new ProgressEvent.DecisionScheduled(
        "r1", "what-next", body, "m1", "i1", on("Mon 16 Mar 2026"), Map.of());
  }

  private static List<String> rules(List<Reason> reasons) {
    return reasons.stream().flatMap(r -> r.rule().stream()).map(r -> r.id().value()).toList();
  }

  @Nested
  class Is_settled {
    @Test
    void at_a_quorate_meeting_whose_attendance_the_entry_stores() {
      CaseScenario settled = up.by(PeopleFixtures.MANAGER).does(settles("review", quorate()));

      assertEquals(State.MET, settled.step("what-next").state());
      assertEquals(Optional.of("review"), settled.step("what-next").outcome());
      assertEquals(quorate(), settled.last().event().basedOnSitting());
      assertTrue(
          settled.flagged(EntryFlag.Kind.NOTE).stream().anyMatch(s -> s.startsWith("Quorate")));
      assertEquals(List.of(), settled.assessment().findings());
    }

    @Test
    void not_outside_a_meeting_even_by_one_of_its_members() {
      List<Reason> refused = up.by(PeopleFixtures.CHIEF).isRefused(settles("review"));

      assertMessages(
          refused, "The disagreement on “What happens next” is settled at a meeting of the Board.");
      assertEquals(List.of("NS-J-02"), rules(refused));
      assertEquals(
          Optional.of(
              "Put it on the agenda of a meeting of the Board and record the outcome there."),
          refused.get(0).remedy());
      assertEquals(1, up.by(PeopleFixtures.MANAGER).isRefused(settles("review")).size());
    }

    @Test
    void by_no_agreement_of_its_members_before_a_challenge_is_answered() {
      JournalEvent agreed = DecisionEvent.MemberAgreed.to(settles("review", Optional.empty()));
      CaseScenario challenged = up.by(PeopleFixtures.SCRUTINEER).does(CaseScenario.challenge());

      assertMessages(
          challenged.by(PeopleFixtures.CHIEF).isRefused(agreed),
          "A challenge from the scrutineer needs a response.");
      up.by(PeopleFixtures.CHIEF).does(agreed);
    }

    @Test
    void not_when_its_votes_do_not_carry_it() {
      Sitting all = quorate().orElseThrow();
      List<Vote> votes = new ArrayList<>();
      all.votes().forEach(v -> votes.add(new Vote(v.person(), v.seat(), Ballot.NO)));

      assertEquals(
          List.of("NS-J-05"),
          rules(
              up.by(PeopleFixtures.MANAGER)
                  .isRefused(settles("review", Optional.of(all.voting(votes))))));
    }

    @Test
    void not_at_a_meeting_of_those_who_disagreed() {
      assertMessages(
          up
              .by(PeopleFixtures.MANAGER)
              .isRefused(settles("review", Optional.of(fullPanel())))
              .stream()
              .filter(r -> r.field().equals(Optional.of("meeting")))
              .toList(),
          "This is not a meeting of the Board, which must settle the disagreement on"
              + " “What happens next”.");
    }

    @Test
    void not_at_a_meeting_of_a_higher_level() {
      assertMessages(
          up.by(PeopleFixtures.MANAGER).isRefused(settles("review", executive())),
          "“What happens next” is with the Board. You cannot skip a stage of the"
              + " escalation route.");
    }

    @Test
    void as_recorded_by_the_business_unit_or_an_attendee() {
      assertTrue(
          up.by(PeopleFixtures.MANAGER).does(settles("review", quorate())).last().effective());
      assertFalse(
          up.by(PeopleFixtures.NURSE).does(settles("review", quorate())).last().effective());
      assertMessages(
          up.by(PeopleFixtures.OFFICER).isRefused(settles("review", quorate())),
          "A decision of the Board can only be recorded by the business unit or a"
              + " member who attended.");
    }

    @Test
    void not_before_it_was_escalated() {
      assertTrue(
          CaseScenario.messages(
                  up.by(PeopleFixtures.MANAGER)
                      .isRefusedToReport(on("Tue 10 Mar 2026"), settles("review", quorate())))
              .contains(
                  "The disagreement on “What happens next” was escalated on 11 March 2026"
                      + " at 2pm. You entered 10 March 2026."));
    }

    @Test
    void once() {
      CaseScenario settled = up.by(PeopleFixtures.MANAGER).does(settles("review", quorate()));

      assertMessages(
          settled.by(PeopleFixtures.MANAGER).isRefused(settles("review", quorate())),
          "“What happens next” has already been decided: “review”.");
    }
  }

  @Nested
  class That_was_settled_elsewhere {

    @Test
    void has_effect_and_is_flagged_when_no_meeting_is_given() {
      CaseScenario reported =
          up.on("Thu 12 Mar 2026 9:00")
              .by(PeopleFixtures.MANAGER)
              .reports(at("Wed 11 Mar 2026 16:00"), settles("review"));

      assertEquals(State.MET, reported.step("what-next").state());
      assertTrue(
          reported.flagged(EntryFlag.Kind.NOTE).stream()
              .anyMatch(
                  message -> message.startsWith("Reported by the business unit, with no record")));
    }

    @Test
    void is_adopted_by_a_quorate_meeting() {
      CaseScenario reported = inquorate();
      JournalEvent adopting = adopting(reported.last().sequence());
      CaseScenario adopted = reported.by(PeopleFixtures.MANAGER).does(adopting);

      assertEquals(State.MET, adopted.step("what-next").state());
      assertEquals(List.of(), adopted.assessment().findings());
      assertMessages(
          up.by(PeopleFixtures.MANAGER).isRefused(adopting),
          "That entry is not an earlier, invalid report of the same decision.");
    }

    private CaseScenario inquorate() {
      return up.on("Thu 12 Mar 2026 9:00")
          .by(PeopleFixtures.MANAGER)
          .reports(at("Wed 11 Mar 2026 16:00"), settles("review", withoutThePolice()));
    }

    private static JournalEvent adopting(long sequence) {
      return new DecisionEvent.DisagreementSettled(
          "r1",
          "what-next",
          "review",
          Map.of("reasons", new Value.Text("It was serious.")),
          quorate(),
          Optional.of(sequence));
    }
  }

  @Nested
  class Is_owed {
    @Test
    void by_that_body_and_no_longer_by_those_who_disagree() {
      assertEquals("the Board", up.due("what-next", "NS-H-07").responsiblePartyName());
      assertEquals("body:board", up.due("what-next", "NS-H-07").responsibleParty());
      assertEquals(
          "the Review Panel",
          CaseScenario.referred().returned().due("what-next", "NS-H-07").responsiblePartyName());
    }
  }

  @Nested
  class Is_planned {
    @Test
    void for_a_meeting_of_that_body() {
      assertTrue(up.by(PeopleFixtures.MANAGER).does(planned("board")).last().effective());
      assertTrue(up.by(PeopleFixtures.CHIEF).does(planned("board")).last().effective());
    }

    @Test
    void for_no_other() {
      assertMessages(
          up.by(PeopleFixtures.MANAGER).isRefused(planned("executive")),
          "There was no agreement on “What happens next”, so it has been escalated to"
              + " the Board.",
          "“What happens next” has been escalated to the Board, so this meeting cannot"
              + " settle it.");
      assertEquals(1, up.by(PeopleFixtures.MANAGER).isRefused(planned("panel")).size());
    }

    @Test
    void by_its_members_or_the_business_unit() {
      assertMessages(
          up.by(PeopleFixtures.DIRECTOR).isRefused(planned("board")),
          "Only the business unit or a member of the group can change the agenda.");
    }

    @Test
    void and_that_is_what_is_offered() {
      assertEquals(
          "Book a meeting of the Board: What happens next",
          up.offer(Offer.Act.PLAN_MEETING, "what-next").orElseThrow().label());
      assertEquals(
          "Settle the disagreement: with the Board",
          up.offer(Offer.Act.SETTLE_DISAGREEMENT, "what-next").orElseThrow().label());
    }
  }

  @Nested
  class Is_escalated_further {
    @Test
    void by_a_quorate_meeting_whatever_the_vote() {
      CaseScenario higher = up.by(PeopleFixtures.MANAGER).does(escalates(2, quorate()));

      assertEquals(quorate(), higher.last().event().basedOnSitting());
      assertTrue(
          higher
              .by(PeopleFixtures.MANAGER)
              .does(settles("review", executive()))
              .last()
              .effective());
    }

    @Test
    void not_from_an_inquorate_meeting() {
      assertEquals(
          List.of("NS-C-02"),
          rules(up.by(PeopleFixtures.MANAGER).isRefused(escalates(2, withoutThePolice()))));
    }

    @Test
    void not_by_a_single_member() {
      assertMessages(
          up.by(PeopleFixtures.COMMISSIONER).isRefused(escalates(2, Optional.empty())),
          "“What happens next” is with the Board, which can only escalate it at a meeting.");
    }

    @Test
    void early_by_the_business_unit_only_with_the_meeting_that_escalated_it() {
      CaseScenario later = up.on("Thu 12 Mar 2026 9:00");

      assertFalse(
          later
              .by(PeopleFixtures.MANAGER)
              .reports(at("Wed 11 Mar 2026 16:00"), escalates(2, Optional.empty()))
              .last()
              .effective());
      assertTrue(
          later
              .by(PeopleFixtures.MANAGER)
              .reports(at("Wed 11 Mar 2026 16:00"), escalates(2, quorate()))
              .last()
              .effective());
    }

    @Test
    void to_the_holder_of_a_post_who_settles_it_without_a_meeting() {
      CaseScenario last =
          up.by(PeopleFixtures.MANAGER)
              .does(escalates(2, quorate()))
              .by(PeopleFixtures.MANAGER)
              .does(escalates(3, executive()));

      assertMessages(
          last.by(PeopleFixtures.COMMISSIONER).isRefused(settles("review", executive())),
          "“What happens next” has been escalated to the Chief Constable, so this"
              + " meeting cannot settle it.");
      assertTrue(last.by(PeopleFixtures.COMMISSIONER).does(settles("review")).last().effective());
    }
  }

  @Nested
  class Whose_meeting_was_recorded_wrongly {
    private final CaseScenario settled =
        up.by(PeopleFixtures.MANAGER).does(settles("review", quorate()));
    private final CaseScenario corrected =
        settled
            .by(PeopleFixtures.MANAGER)
            .does(
                new DecisionEvent.AttendanceCorrected(
                    "r1", "what-next", "board", "m1", "i1", withoutThePolice().orElseThrow()));

    @Test
    void needs_to_be_reconsidered() {
      Assessment.Attention finding = corrected.assessment().findings().get(0);

      assertEquals(settled.last().sequence(), finding.sequence());
      assertTrue(
          finding.reason().message().contains("Board: Not quorate"), finding.reason().message());
      assertEquals(State.MET, corrected.step("what-next").state());
    }

    @Test
    void by_the_same_body_and_not_by_those_who_disagreed() {
      assertTrue(corrected.offer(Offer.Act.DECIDE, "what-next").isEmpty());
      assertEquals(
          "What happens next: reconsider: with the Board",
          corrected.offer(Offer.Act.SETTLE_DISAGREEMENT, "what-next").orElseThrow().label());
      assertMessages(
          corrected.by(PeopleFixtures.MANAGER).isRefused(decides("exercise", fullPanel())),
          "The disagreement on “What happens next” was settled by the Board.");
      assertTrue(corrected.by(PeopleFixtures.MANAGER).does(planned("board")).last().effective());
      assertEquals(1, corrected.by(PeopleFixtures.MANAGER).isRefused(disagree()).size());

      CaseScenario again =
          corrected.by(PeopleFixtures.MANAGER).does(settles("exercise", quorate()));
      assertEquals(Optional.of("exercise"), again.step("what-next").outcome());
      assertEquals(List.of(), again.assessment().findings());
    }
  }

  @Test
  void stays_settled_in_older_entries_that_have_no_meeting() {
    JournalEntry settled = up.by(PeopleFixtures.MANAGER).does(settles("review", quorate())).last();
    CaseFile older = up.caseFile().plus(settled.withEvent(settles("review")));
    CaseScenario story = new CaseScenario(older, up.now(), Optional.empty());

    assertEquals(State.MET, story.step("what-next").state());
    assertEquals(List.of(), story.assessment().findings());
  }
}
