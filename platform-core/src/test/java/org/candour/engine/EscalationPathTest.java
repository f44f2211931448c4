package org.candour.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.engine.CaseScenario.assertMessages;
import static org.candour.engine.CaseScenario.disagree;
import static org.candour.engine.CaseScenario.fact;
import static org.candour.engine.CaseScenario.settles;
import static org.candour.engine.CaseScenario.withdraws;
import static org.candour.engine.CaseScenario.yes;
import static org.candour.engine.RuleFixtures.rule;
import static org.candour.engine.TestDates.at;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.domain.criteria.Facts;
import org.candour.domain.criteria.Value;
import org.candour.domain.framework.Framework;
import org.candour.domain.journal.DecisionEvent;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.pathway.EscalationLevelFixture;
import org.candour.domain.pathway.EscalationPath;
import org.candour.domain.pathway.Owner;
import org.candour.domain.rule.Rule;
import org.candour.domain.time.CountingConvention;
import org.candour.domain.time.WorkingDays;
import org.candour.engine.assessment.Offer;
import org.candour.engine.assessment.StepStatus.State;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

/**
 * The Director has five working days. The next level is the Chief Executive (after a death, the
 * Chief Constable), and the last is the scrutineer.
 */
@DisplayName("A disagreement is escalated one level at a time")
class EscalationPathTest {
  private static final Rule FIVE = rule("NS-J-03", "The Director has five working days.");
  private static final Owner DIRECTOR = new Owner.HolderOf("director", "the Director");
  private static final Owner CHIEF = new Owner.HolderOf("chief", "the Chief Executive");
  private static final Owner CONSTABLE = new Owner.HolderOf("commissioner", "the Chief Constable");
  private static final Owner SCRUTINEER = new Owner.HolderOf("scrutineer", "the Scrutineer");

  private static final Framework IN_TURN =
      Northshire.withEscalationPath(
          new EscalationPath(
              "up",
              "Where a disagreement goes",
              Northshire.DISPUTE,
              List.of(
                  new EscalationPath.EscalationLevel(
                      List.of(new EscalationPath.Route(Optional.empty(), DIRECTOR)),
                      Optional.of(new WorkingDays(5, CountingConvention.RECEIPT_IS_DAY_0)),
                      Optional.of(FIVE)),
                  new EscalationPath.EscalationLevel(
                      List.of(
                          new EscalationPath.Route(Optional.of(Northshire.DIED), CONSTABLE),
                          new EscalationPath.Route(Optional.empty(), CHIEF)),
                      Optional.empty(),
                      Optional.empty()),
                  EscalationLevelFixture.of(Optional.empty(), SCRUTINEER)),
              List.of()));

  private static CaseScenario disagreed(boolean died) {
    return CaseScenario.referred(CaseScenario.blank(IN_TURN, "Mon 2 Mar 2026 9:00"), died)
        .returned()
        .on("Wed 11 Mar 2026 14:00")
        .by(PeopleFixtures.MANAGER)
        .does(disagree());
  }

  private static JournalEvent escalates(int rung) {
    return new DecisionEvent.DisagreementEscalated(
        "r1",
        "what-next",
        rung,
        Map.of("reason", new Value.Text("No way was found.")),
        Optional.empty());
  }

  private final CaseScenario first = disagreed(false);

  @Test
  void a_level_has_each_owner_that_the_facts_leave_possible() {
    EscalationPath.EscalationLevel level = IN_TURN.escalationPaths().get("up").levels().get(1);

    assertThat(level.possibleOwners(Facts.none())).containsExactly(CONSTABLE, CHIEF);
    assertThat(level.possibleOwners(new Facts(Map.of("died", new Value.YesNo(true)))))
        .containsExactly(CONSTABLE);
    assertThat(level.possibleOwners(new Facts(Map.of("died", new Value.YesNo(false)))))
        .containsExactly(CHIEF);
  }

  @Nested
  class No_level_is_skipped {

    @Test
    void and_what_was_settled_past_it_elsewhere_has_no_effect() {
      CaseScenario skipped =
          first.by(PeopleFixtures.CHIEF).reports(at("Wed 11 Mar 2026 13:30"), settles("review"));

      assertFalse(skipped.last().effective());
      assertEquals(State.WITH_LADDER, skipped.step("what-next").state());
    }
  }

  @Nested
  class It_is_escalated {
    private final CaseScenario second =
        first.on("Fri 13 Mar 2026 9:00").by(PeopleFixtures.DIRECTOR).does(escalates(2));

    @Test
    void and_the_deadline_of_the_previous_level_stops() {
      assertThat(second.step("what-next").due()).isNotEmpty().noneMatch(d -> d.rule().equals(FIVE));
    }

    @Test
    void once_at_a_time() {
      assertMessages(
          second.by(PeopleFixtures.CHIEF).isRefused(escalates(2)),
          "“What happens next” has already reached that stage.");
    }

    @Test
    void to_the_last_and_no_further() {
      CaseScenario third = second.by(PeopleFixtures.CHIEF).does(escalates(3));

      assertMessages(
          third.by(PeopleFixtures.SCRUTINEER).isRefused(escalates(4)),
          "“What happens next” is with the Scrutineer, the final stage of the"
              + " escalation route.");
      assertTrue(third.offer(Offer.Act.ESCALATE_DISAGREEMENT, "what-next").isEmpty());
    }

    @Test
    void back_down_when_that_entry_is_withdrawn() {
      CaseScenario back =
          second.by(PeopleFixtures.MANAGER).does(withdraws(second.last().sequence()));

      assertTrue(back.by(PeopleFixtures.DIRECTOR).does(settles("review")).last().effective());
    }

    @Test
    void not_before_anybody_disagreed() {
      CaseScenario ready =
          CaseScenario.referredUnder(IN_TURN).returned().on("Wed 11 Mar 2026 14:00");

      assertMessages(
          ready.by(PeopleFixtures.DIRECTOR).isRefused(escalates(2)),
          "No disagreement on “What happens next” has been recorded, so there is"
              + " nothing to escalate.");
    }

    @Test
    void no_more_once_it_was_settled_and_a_challenge_is_answered_by_who_settled_it() {
      CaseScenario challenged =
          second
              .by(PeopleFixtures.CHIEF)
              .does(settles("review"))
              .by(PeopleFixtures.SCRUTINEER)
              .does(CaseScenario.answers("scrutiny", "challenge"))
              .challengeAnswered();

      assertMessages(
          challenged.by(PeopleFixtures.MANAGER).isRefused(disagree()),
          "“What happens next” is not awaiting a decision, so you cannot record a"
              + " disagreement.");
      assertTrue(
          CaseScenario.messages(
                  challenged
                      .by(PeopleFixtures.MANAGER)
                      .isRefused(CaseScenario.decides("exercise", CaseScenario.fullPanel())))
              .get(0)
              .startsWith("The disagreement on “What happens next” was settled by"));
      assertEquals(
          Optional.of("exercise"),
          challenged
              .by(PeopleFixtures.CHIEF)
              .does(settles("exercise"))
              .step("what-next")
              .outcome());
    }
  }

  @Nested
  class Those_who_disagree {

    @Test
    void are_the_only_ones_besides_the_level_itself_who_may_escalate() {
      assertMessages(
          first.by(PeopleFixtures.OFFICER).isRefused(escalates(2)),
          "“What happens next” can only be escalated by the Director or by those who"
              + " disagree.");
    }
  }

  @Test
  void cannot_escalate_while_the_next_level_is_unknown() {
    CaseScenario unknown =
        first.by(PeopleFixtures.MANAGER).does(fact("died", new Value.NotKnown()));

    assertMessages(
        unknown.by(PeopleFixtures.DIRECTOR).isRefused(escalates(2)),
        "Who next settles “What happens next” in this case depends on information that"
            + " has not been recorded.");
    CaseScenario known = unknown.by(PeopleFixtures.MANAGER).does(fact("died", yes()));
    assertTrue(known.by(PeopleFixtures.DIRECTOR).does(escalates(2)).last().effective());
  }

  @Test
  void the_offer_names_who_comes_next() {
    Offer offer = first.offer(Offer.Act.ESCALATE_DISAGREEMENT, "what-next").orElseThrow();

    assertEquals("Escalate to the Chief Executive", offer.label());
    assertEquals("2", offer.options().get(0).id());
  }
}
