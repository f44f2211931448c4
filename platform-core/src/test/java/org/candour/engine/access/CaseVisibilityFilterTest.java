package org.candour.engine.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.engine.RuleFixtures.field;
import static org.candour.engine.RuleFixtures.may;
import static org.candour.engine.RuleFixtures.rule;
import static org.candour.engine.TestDates.day;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.FieldKind;
import org.candour.domain.framework.Framework;
import org.candour.domain.journal.ActionPlanEvent.Recommended;
import org.candour.domain.journal.DecisionEvent;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.pathway.Guards;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.AccessEngine;
import org.candour.engine.CaseScenario;
import org.candour.engine.DecisionFixtures;
import org.candour.engine.Northshire;
import org.candour.engine.PathwayFixtures;
import org.candour.engine.PeopleFixtures;
import org.candour.engine.RecordCopy;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

/**
 * The Director and the police each assess how serious a case is, and neither sees the other's view
 * beforehand.
 */
@DisplayName("Two mutually blind decisions")
public class CaseVisibilityFilterTest {
  private static final Owner POLICE = new Owner.HolderOf("inspector", "the Inspector");

  private static final CaseScenario BOTH_ASKED =
      CaseScenario.referredUnder(Northshire.first(blind()));

  /** A version in which the holder of this post is the business unit. */
  public static Framework runBy(String post, int version, String from) {
    return Northshire.tagged(
        Northshire.version(version, day(from), blind()), Map.of(post, "business-unit"));
  }

  private static ReviewType blind() {
    ReviewType reviewType = PathwayFixtures.rapidReview(10);
    return RecordCopy.with(
        reviewType,
        Map.of(
            "steps",
            List.of(view("council-view", PathwayFixtures.DIRECTOR), view("police-view", POLICE)),
            "blind",
            Map.of("council-view", Set.of("police-view"), "police-view", Set.of("council-view"))));
  }

  private static Step view(String id, Owner owner) {
    return new Step.Decision(
        id,
        id,
        rule("NS-V-01", "Each says it without knowing the other's view."),
        Guards.none(),
        List.of(),
        owner,
        List.of(may(field("places", "Number of homes lived in", FieldKind.NUMBER))),
        List.of(DecisionFixtures.option("grave"), DecisionFixtures.option("slight")),
        Optional.empty(),
        false);
  }

  private static JournalEvent decides(String step, String option) {
    return new DecisionEvent.DecisionMade(
        "r1",
        step,
        option,
        Map.of("places", new Value.Whole(3)),
        Optional.empty(),
        Optional.empty());
  }

  private static VisibleCase seen(CaseScenario story, PersonId by) {
    return AccessEngine.visibleTo(story.caseFile(), story.assessment(), by);
  }

  public static List<String> steps(VisibleCase visible) {
    return visible.assessment().review("r1").orElseThrow().steps().stream()
        .map(s -> s.step().id())
        .toList();
  }

  @Nested
  class After_the_council_has_decided {
    private final CaseScenario said =
        BOTH_ASKED.by(PeopleFixtures.DIRECTOR).does(decides("council-view", "grave"));
    private final VisibleCase police = seen(said, PeopleFixtures.INSPECTOR);

    @Test
    void the_police_see_neither_the_step_nor_the_entry() {
      assertEquals(List.of("police-view"), steps(police));
      assertEquals(said.caseFile().journal().size() - 1, police.journal().size());
      assertTrue(
          police.assessment().review("r1").orElseThrow().offers().stream()
              .noneMatch(o -> o.step().equals("council-view")));
    }

    @Test
    void nor_what_became_known_of_the_case_by_it() {
      assertTrue(said.assessment().facts().recordedValue("places").isPresent());
      assertTrue(police.assessment().facts().recordedValue("places").isEmpty());
    }

    @Test
    void nor_a_file_that_belongs_to_it() {
      CaseScenario attached =
          said.by(PeopleFixtures.DIRECTOR)
              .does(CaseScenario.attaches("council-view", Optional.empty()));

      assertEquals(
          said.caseFile().journal().size() - 1,
          seen(attached, PeopleFixtures.INSPECTOR).journal().size());
      assertEquals(
          "Files for “council-view” can only be attached by the Director or the business unit.",
          said.by(PeopleFixtures.INSPECTOR)
              .isRefused(CaseScenario.attaches("council-view", Optional.empty()))
              .get(0)
              .message());
    }

    @Test
    void nor_what_corrects_it() {
      CaseScenario corrected =
          said.by(PeopleFixtures.DIRECTOR)
              .does(CaseScenario.corrects(said.last().sequence(), "places", new Value.Whole(4)));

      assertEquals(
          said.caseFile().journal().size() - 1,
          seen(corrected, PeopleFixtures.INSPECTOR).journal().size());
    }

    @Test
    void nor_the_recommendations_and_actions_that_follow_from_it() {
      Map<String, Value> text = Map.of(Recommended.TEXT, new Value.Text("Retrain the ward."));
      CaseScenario followed =
          said.by(PeopleFixtures.MANAGER)
              .does(
                  new Recommended("recommendation-1", "r1", Optional.of("council-view"), text),
                  CaseScenario.action(
                      "action-1", Optional.of("recommendation-1"), "police", "Run a course."));
      VisibleCase blind = seen(followed, PeopleFixtures.INSPECTOR);
      assertThat(blind.journal()).isEqualTo(police.journal());
      assertThat(blind.assessment().plan().isEmpty()).isTrue();
      assertThat(
              AccessEngine.visibility(
                      followed.caseFile(), followed.assessment(), PeopleFixtures.INSPECTOR)
                  .ownActions()
                  .isEmpty())
          .isTrue();

      CaseScenario revealed =
          followed.by(PeopleFixtures.INSPECTOR).does(decides("police-view", "slight"));
      assertThat(seen(revealed, PeopleFixtures.INSPECTOR).assessment().plan().actions()).hasSize(1);
    }

    @Test
    void nor_does_any_task_list_show_the_deadlines_of_others() {
      assertThat(AccessEngine.parties(said.caseFile(), said.assessment()).readers()).isEmpty();
    }

    @Test
    void and_they_are_told_that_it_is_left_out_and_by_which_rule() {
      assertEquals(
          List.of(
              "“council-view” will be shown to you when both it and “police-view” have"
                  + " been recorded."),
          police.hiddenSteps().stream().map(u -> u.why().message()).toList());
      assertEquals("NS-V-01", police.hiddenSteps().get(0).why().rule().orElseThrow().id().value());
    }

    @Test
    void the_business_unit_and_the_scrutineer_see_both() {
      assertEquals(2, steps(seen(said, PeopleFixtures.MANAGER)).size());
      assertEquals(2, steps(seen(said, PeopleFixtures.SCRUTINEER)).size());
    }

    @Test
    void and_a_historical_view_hides_it_as_well() {
      VisibleCase before = seen(BOTH_ASKED, PeopleFixtures.INSPECTOR);

      assertEquals(police.hiddenSteps(), before.hiddenSteps());
      assertEquals(steps(police), steps(before));
    }
  }
}
