package org.candour.engine;

import static org.candour.engine.CaseScenario.assertMessages;
import static org.candour.engine.CaseScenario.disagree;
import static org.candour.engine.TestDates.on;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.domain.journal.EntryFlag;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.ProgressEvent;
import org.candour.domain.pathway.Guards;
import org.candour.domain.pathway.Step;
import org.candour.domain.pathway.TimeLimit;
import org.candour.domain.rule.Enforcement;
import org.candour.domain.rule.Reason;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A meeting is planned ahead, and its date is queried while it can still be changed")
class PlanTest {
  private final CaseScenario story = CaseScenario.referred();

  private static JournalEvent planned(String day) {
    return planned("what-next", "panel", day);
  }

  private static JournalEvent planned(String step, String body, String day) {
    return new ProgressEvent.DecisionScheduled("r1", step, body, "m1", "i1", on(day), Map.of());
  }

  @Test
  void too_late_is_asked_about_although_being_late_is_never_refused() {
    List<Reason> refused = story.by(PeopleFixtures.MANAGER).isRefused(planned("Tue 24 Mar 2026"));

    assertEquals(2, refused.size());
    assertTrue(
        refused
            .get(1)
            .message()
            .startsWith(
                "24 March 2026 is after the due date for “What happens next”. The earliest"
                    + " deadline applies. 23 March 2026: 15 working days"));
    assertEquals(
        Optional.of(
            "Enter an earlier date if you can. To go ahead anyway, enter a reason. It will"
                + " be saved in the history."),
        refused.get(1).remedy());
  }

  @Test
  void that_has_already_taken_place_is_no_longer_asked_about() {
    CaseScenario reported =
        story
            .on("Wed 25 Mar 2026 9:00")
            .by(PeopleFixtures.MANAGER)
            .reports(on("Tue 24 Mar 2026"), planned("Tue 24 Mar 2026"));

    assertTrue(reported.last().effective());
    assertEquals(List.of(), reported.assessment().findings());
  }

  @Test
  void past_a_limit_that_only_warns_is_noted() {
    TimeLimit limit =
        PathwayFixtures.within("NS-H-20", PathwayFixtures.elapsed(2), PathwayFixtures.REFERRAL);
    TimeLimit warns = RecordCopy.with(limit, "rule", limit.rule().at(Enforcement.WARN));
    Step.Decision plain = (Step.Decision) DecisionFixtures.whatNext();
    CaseScenario gentle =
        CaseScenario.referredWith(
            RecordCopy.with(plain, Map.of("guard", Guards.none(), "limits", List.of(warns))));

    CaseScenario planned = gentle.by(PeopleFixtures.MANAGER).does(planned("Tue 24 Mar 2026"));
    assertEquals(1, planned.flagged(EntryFlag.Kind.NOTE).size());
  }

  @Test
  void of_another_body_than_the_one_that_decides_is_refused() {
    List<Reason> refused =
        story
            .by(PeopleFixtures.MANAGER)
            .isRefused(planned("what-next", "forum", "Wed 11 Mar 2026"));

    assertMessages(
        refused, "“What happens next” is decided by the Review Panel, not by this meeting.");
  }

  @Test
  void for_a_decided_escalated_or_inapplicable_step_is_refused() {
    assertMessages(
        CaseScenario.referred()
            .decided("review")
            .by(PeopleFixtures.MANAGER)
            .isRefused(planned("Mon 16 Mar 2026")),
        "“What happens next” has already been decided: “review”.");
    assertEquals(
        1,
        CaseScenario.referred()
            .returned()
            .by(PeopleFixtures.DIRECTOR)
            .does(disagree())
            .by(PeopleFixtures.MANAGER)
            .isRefused(planned("Mon 16 Mar 2026"))
            .size());
  }

  @Test
  void is_set_by_the_business_unit_or_a_member() {
    assertMessages(
        story.by(PeopleFixtures.OFFICER).isRefused(planned("Wed 11 Mar 2026")),
        "Only the business unit or a member of the group can change the agenda.");
    assertTrue(story.by(PeopleFixtures.NURSE).does(planned("Wed 11 Mar 2026")).last().effective());
  }
}
