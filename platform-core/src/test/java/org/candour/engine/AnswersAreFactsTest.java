package org.candour.engine;

import static org.candour.engine.CaseScenario.assertMessages;
import static org.candour.engine.CaseScenario.fact;
import static org.candour.engine.CaseScenario.no;
import static org.candour.engine.CaseScenario.yes;
import static org.candour.engine.RuleFixtures.rule;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.domain.criteria.Answer;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Field;
import org.candour.domain.journal.DecisionEvent;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.ProgressEvent;
import org.candour.domain.pathway.Guards;
import org.candour.domain.pathway.Step;
import org.candour.domain.rule.Rule;
import org.candour.engine.assessment.StepStatus;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("An answer to a question that asks for a fact makes that fact known")
class AnswersAreFactsTest {
  private static final Rule ASKED = rule("NS-Z-03", "It is said whether the child died.");
  private static final Field DIED = Northshire.FIRST.facts().get("died");
  private static final Field ABUSE = Northshire.FIRST.facts().get("abuse");

  private static CaseScenario begun() {
    List<Step> steps = new ArrayList<>(PathwayFixtures.rapidReview(10).steps());
    steps.add(
        PathwayFixtures.duty("view", "View", "NS-Z-04", PathwayFixtures.MANAGER, Guards.none())
            .asking(RuleFixtures.must(DIED, ASKED))
            .step());
    steps.add(
        new Step.Decision(
            "kind",
            "Kind of learning",
            rule("NS-Z-05", "The Director decides."),
            Guards.none(),
            List.of(),
            PathwayFixtures.DIRECTOR,
            List.of(RuleFixtures.must(DIED, ASKED), RuleFixtures.may(ABUSE)),
            List.of(DecisionFixtures.exercise(), DecisionFixtures.option("none")),
            Optional.empty(),
            false));
    var framework = Northshire.first(PathwayFixtures.with(PathwayFixtures.rapidReview(10), steps));
    return CaseScenario.referredUnder(framework)
        .by(PeopleFixtures.MANAGER)
        .does(fact("died", new Value.NotKnown()));
  }

  private static JournalEvent viewed(Value died) {
    return new ProgressEvent.StepDone(
        "r1", "view", Optional.empty(), Optional.empty(), Map.of("died", died));
  }

  private static JournalEvent decides(String option, Map<String, Value> answers) {
    return new DecisionEvent.DecisionMade(
        "r1", "kind", option, answers, Optional.empty(), Optional.empty());
  }

  @Test
  void from_the_entry_that_holds_it() {
    CaseScenario viewed = begun().by(PeopleFixtures.MANAGER).does(viewed(yes()));

    assertEquals(yes(), viewed.assessment().facts().of("died"));
    assertEquals(StepStatus.State.OPEN, viewed.step("family").state());
  }

  @Test
  void until_a_later_entry_changes_it() {
    CaseScenario viewed = begun().by(PeopleFixtures.MANAGER).does(viewed(yes()));

    assertEquals(
        no(),
        viewed.by(PeopleFixtures.MANAGER).does(fact("died", no())).assessment().facts().of("died"));
  }

  @Test
  void as_corrected_when_the_answer_is_corrected() {
    CaseScenario viewed = begun().by(PeopleFixtures.MANAGER).does(viewed(yes()));
    long sequence = viewed.last().sequence();

    CaseScenario corrected =
        viewed.by(PeopleFixtures.MANAGER).does(CaseScenario.corrects(sequence, "died", no()));
    assertEquals(no(), corrected.assessment().facts().of("died"));
    CaseScenario withdrawn =
        viewed.by(PeopleFixtures.MANAGER).does(CaseScenario.withdraws(sequence));
    assertEquals(new Value.NotKnown(), withdrawn.assessment().facts().of("died"));
  }

  @Test
  void for_the_options_of_the_very_decision_it_comes_with() {
    CaseScenario story = begun();

    assertMessages(
        story.by(PeopleFixtures.DIRECTOR).isRefused(decides("exercise", Map.of("died", yes()))),
        "“Learning exercise” cannot be chosen in this case, because the following does"
            + " not apply: the child is alive.");
    CaseScenario decided =
        story.by(PeopleFixtures.DIRECTOR).does(decides("exercise", Map.of("died", no())));
    assertEquals(no(), decided.assessment().facts().of("died"));
  }

  @Test
  void for_the_tests_stored_with_that_decision() {
    CaseScenario decided =
        begun()
            .by(PeopleFixtures.DIRECTOR)
            .does(decides("none", Map.of("died", no(), "abuse", no())));

    assertEquals(
        Optional.of(Answer.NO),
        decided.last().verdict().criteria().values().stream().findFirst().map(f -> f.answer()));
  }

  @Test
  void but_not_when_the_report_that_holds_it_has_no_effect() {
    CaseScenario story = begun().on("Wed 11 Mar 2026 14:00");
    CaseScenario breach =
        story
            .by(PeopleFixtures.MANAGER)
            .reports(TestDates.on("Tue 10 Mar 2026"), decides("exercise", Map.of("died", yes())));

    assertTrue(!breach.last().effective());
    assertEquals(new Value.NotKnown(), breach.assessment().facts().of("died"));
  }
}
