package org.candour.engine.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.engine.Dates.day;
import static org.candour.engine.Rules.field;
import static org.candour.engine.Rules.may;
import static org.candour.engine.Rules.rule;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.candour.criteria.Value;
import org.candour.engine.Decisions;
import org.candour.engine.Engine;
import org.candour.engine.Northshire;
import org.candour.engine.Pathway;
import org.candour.engine.People;
import org.candour.engine.Story;
import org.candour.form.FieldKind;
import org.candour.framework.Framework;
import org.candour.journal.Happening;
import org.candour.journal.Happening.ActionAgreed;
import org.candour.journal.Happening.Recommended;
import org.candour.pathway.Guard;
import org.candour.pathway.Owner;
import org.candour.pathway.ReviewType;
import org.candour.pathway.Step;
import org.candour.tenancy.PersonId;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

/**
 * The Director and the police each assess how serious a case is, and neither sees the other's view
 * beforehand.
 */
@DisplayName("Two mutually blind decisions")
public class VisibilityTest {
  private static final Owner POLICE = new Owner.HolderOf("inspector", "the Inspector");

  private static final Story BOTH_ASKED =
      Story.referred(
          Story.blank(Northshire.version(1, day("Thu 1 Jan 2026"), blind()), "Mon 2 Mar 2026 9:00"),
          false);

  /** A version in which the holder of this post is the business unit. */
  public static Framework runBy(String post, int version, String from) {
    return Northshire.tagged(
        Northshire.version(version, day(from), blind()), Map.of(post, "business-unit"));
  }

  private static ReviewType blind() {
    ReviewType its = Pathway.rapidReview(10);
    return new ReviewType(
        its.id(),
        its.name(),
        its.concept(),
        its.rule(),
        its.onlyWhen(),
        its.tests(),
        its.referral(),
        List.of(view("council-view", Pathway.DIRECTOR), view("police-view", POLICE)),
        List.of(),
        Optional.empty(),
        Map.of("council-view", Set.of("police-view"), "police-view", Set.of("council-view")),
        Optional.empty());
  }

  private static Step view(String id, Owner owner) {
    return new Step.Decision(
        id,
        id,
        rule("NS-V-01", "Each says it without knowing the other's view."),
        Guard.none(),
        List.of(),
        owner,
        List.of(may(field("places", "Number of homes lived in", FieldKind.NUMBER))),
        List.of(Decisions.option("grave"), Decisions.option("slight")),
        Optional.empty(),
        false);
  }

  private static Happening says(String step, String option) {
    return new Happening.DecisionMade(
        "r1",
        step,
        option,
        Map.of("places", new Value.Whole(3)),
        Optional.empty(),
        Optional.empty());
  }

  private static VisibleCase seen(Story story, PersonId by) {
    return Engine.seen(story.caseFile(), story.stands(), by);
  }

  public static List<String> steps(VisibleCase visible) {
    return visible.assessment().review("r1").orElseThrow().steps().stream()
        .map(s -> s.step().id())
        .toList();
  }

  @Nested
  class After_the_council_has_said_it {
    private final Story said = BOTH_ASKED.by(People.DIRECTOR).does(says("council-view", "grave"));
    private final VisibleCase police = seen(said, People.INSPECTOR);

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
      assertTrue(said.stands().facts().said("places").isPresent());
      assertTrue(police.assessment().facts().said("places").isEmpty());
    }

    @Test
    void nor_a_file_that_belongs_to_it() {
      Story attached =
          said.by(People.DIRECTOR).does(Story.attaches("council-view", Optional.empty()));

      assertEquals(
          said.caseFile().journal().size() - 1, seen(attached, People.INSPECTOR).journal().size());
      assertEquals(
          "Files on “council-view” are attached by the Director or by the business unit.",
          said.by(People.INSPECTOR)
              .isRefused(Story.attaches("council-view", Optional.empty()))
              .get(0)
              .says());
    }

    @Test
    void nor_what_corrects_it() {
      Story corrected =
          said.by(People.DIRECTOR)
              .does(Story.corrects(said.last().place(), "places", new Value.Whole(4)));

      assertEquals(
          said.caseFile().journal().size() - 1, seen(corrected, People.INSPECTOR).journal().size());
    }

    @Test
    void nor_the_recommendations_and_actions_that_follow_from_it() {
      Map<String, Value> text = Map.of(Recommended.TEXT, new Value.Text("Retrain the ward."));
      Story followed =
          said.by(People.MANAGER)
              .does(
                  new Recommended("recommendation-1", "r1", Optional.of("council-view"), text),
                  new ActionAgreed(
                      "action-1",
                      "r1",
                      Optional.empty(),
                      Optional.of("recommendation-1"),
                      "police",
                      Optional.empty(),
                      day("Tue 31 Mar 2026"),
                      Map.of(ActionAgreed.TEXT, new Value.Text("Run a course."))));
      VisibleCase blind = seen(followed, People.INSPECTOR);
      assertThat(blind.journal()).isEqualTo(police.journal());
      assertThat(blind.assessment().plan().isEmpty()).isTrue();
      assertThat(
              Engine.visibility(followed.caseFile(), followed.stands(), People.INSPECTOR)
                  .ownActions()
                  .isEmpty())
          .isTrue();

      Story revealed = followed.by(People.INSPECTOR).does(says("police-view", "slight"));
      assertThat(seen(revealed, People.INSPECTOR).assessment().plan().actions()).hasSize(1);
    }

    @Test
    void nor_does_any_task_list_show_the_deadlines_of_others() {
      assertThat(Engine.parties(said.caseFile(), said.stands()).readers()).isEmpty();
    }

    @Test
    void and_they_are_told_that_it_is_left_out_and_by_which_rule() {
      assertEquals(
          List.of(
              "“council-view” is not shown to you until it and “police-view” have both been"
                  + " recorded."),
          police.unseen().stream().map(u -> u.why().says()).toList());
      assertEquals("NS-V-01", police.unseen().get(0).why().rule().orElseThrow().id().value());
    }

    @Test
    void the_council_sees_its_own() {
      assertEquals(List.of("council-view"), steps(seen(said, People.DIRECTOR)));
    }

    @Test
    void the_business_unit_and_the_scrutineer_see_both() {
      assertEquals(2, steps(seen(said, People.MANAGER)).size());
      assertEquals(2, steps(seen(said, People.SCRUTINEER)).size());
    }

    @Test
    void and_a_look_back_hides_it_as_well() {
      VisibleCase before = seen(BOTH_ASKED, People.INSPECTOR);

      assertEquals(police.unseen(), before.unseen());
      assertEquals(steps(police), steps(before));
    }
  }

  @Test
  void see_all_once_both_have_said_it() {
    Story both =
        BOTH_ASKED
            .by(People.DIRECTOR)
            .does(says("council-view", "grave"))
            .by(People.INSPECTOR)
            .does(says("police-view", "slight"));

    assertEquals(2, steps(seen(both, People.INSPECTOR)).size());
    assertFalse(seen(both, People.DIRECTOR).journal().size() < both.caseFile().journal().size());
  }
}
