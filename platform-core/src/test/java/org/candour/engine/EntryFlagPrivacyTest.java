package org.candour.engine;

import static org.candour.engine.CaseScenario.decides;
import static org.candour.engine.CaseScenario.done;
import static org.candour.engine.CaseScenario.fact;
import static org.candour.engine.CaseScenario.fullPanel;
import static org.candour.engine.TestDates.on;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.FieldKind;
import org.candour.domain.journal.EntryFlag;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.ProgressEvent;
import org.candour.domain.pathway.Guards;
import org.candour.domain.pathway.Step;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A flag is permanent, so it contains no names or personal data")
class EntryFlagPrivacyTest {

  private static String flags(CaseScenario story) {
    return story.last().verdict().toString();
  }

  @Test
  void of_a_decision_it_speaks_of_posts_and_numbers() {
    CaseScenario decided =
        CaseScenario.referred()
            .returned()
            .on("Wed 11 Mar 2026 14:00")
            .by(PeopleFixtures.MANAGER)
            .does(decides("review", fullPanel()));

    PeopleFixtures.APPOINTMENTS.all().stream()
        .map(a -> a.person().value())
        .forEach(name -> assertFalse(flags(decided).contains(name)));
    assertFalse(flags(decided).contains("It was serious."));
  }

  @Test
  void of_what_was_late_it_leaves_out_a_date_that_was_counted_from_a_personal_one() {
    CaseScenario late =
        CaseScenario.referredAfterADeath()
            .by(PeopleFixtures.MANAGER)
            .does(fact("funeral", new Value.Moment(on("Tue 3 Mar 2026"))))
            .on("Mon 30 Mar 2026 9:00")
            .by(PeopleFixtures.DIRECTOR)
            .does(done("family"));

    assertEquals(
        List.of(
            "Completed after the due date. The date is not shown because it is calculated"
                + " from personal information."),
        late.flagged(EntryFlag.Kind.LATE));
    assertTrue(late.due("family", "NS-H-09").message().contains("17 March 2026"));
  }

  @Test
  void of_an_answer_that_was_not_the_right_one_it_leaves_out_free_text() {
    var field = RuleFixtures.field("signed", "Signed by", FieldKind.TEXT);
    Step duty =
        PathwayFixtures.duty("sign", "Sign", "X-1", PathwayFixtures.DIRECTOR, Guards.none())
            .asking(
                RuleFixtures.mustBe(
                    field, RuleFixtures.rule("X-2", "The Director signs."), "the Director"))
            .step();
    CaseScenario story = CaseScenario.referredWith(duty);
    JournalEvent signed =
        new ProgressEvent.StepDone(
            "r1",
            "sign",
            Optional.empty(),
            Optional.empty(),
            Map.of("signed", new Value.Text("Mrs Dora Finch")));

    CaseScenario reported = story.by(PeopleFixtures.MANAGER).reports(on("Mon 2 Mar 2026"), signed);
    assertEquals(
        List.of("“Signed by” does not meet the requirement. The Director signs."),
        reported.flagged(EntryFlag.Kind.BREACH));
  }

  @Test
  void of_an_overridden_rule_it_leaves_out_the_reason() {
    CaseScenario story =
        CaseScenario.referred()
            .because("Mrs Finch is ill.")
            .by(PeopleFixtures.MANAGER)
            .does(
                new ProgressEvent.DecisionScheduled(
                    "r1", "what-next", "panel", "m1", "i1", on("Tue 24 Mar 2026"), Map.of()));

    assertEquals(2, story.flagged(EntryFlag.Kind.OVERRIDDEN).size());
    assertFalse(flags(story).contains("Finch"));
  }

  @Test
  void of_a_referral_it_keeps_every_sub_condition_and_no_value() {
    CaseScenario referred = CaseScenario.referred();

    assertFalse(flags(referred).contains("stairs"));
    assertTrue(flags(referred).contains("the child died"));
  }
}
