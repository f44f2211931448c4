package org.candour.engine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.candour.domain.journal.AgencyEvent;
import org.candour.domain.pathway.DeadlineAnchor;
import org.candour.domain.pathway.Guards;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;
import org.candour.domain.rule.Reason;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.assessment.StepDeadline;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A duty of every agency")
class EveryAgencyTest {

  private static CaseScenario owedBy(Owner owner) {
    Step checks =
        PathwayFixtures.duty("returns", "Agency checks", "NS-G-06", owner, Guards.none())
            .by(
                PathwayFixtures.within(
                    "NS-H-31",
                    PathwayFixtures.elapsed(5),
                    new DeadlineAnchor.StepMet("notify", "it was sent")))
            .answering("return", "nothing")
            .step();
    Step sent =
        PathwayFixtures.duty(
                "notify", "Checks sent", "NS-G-05", PathwayFixtures.DIRECTOR, Guards.none())
            .step();
    ReviewType rapid = PathwayFixtures.with(PathwayFixtures.rapidReview(10), List.of(sent, checks));
    return CaseScenario.referredUnder(Northshire.first(rapid));
  }

  private static Owner every() {
    return new Owner.EveryAgency(Optional.empty(), "every agency");
  }

  private static Set<String> owing(CaseScenario story) {
    return story.step("returns").due().stream()
        .filter(StepDeadline::isOpen)
        .map(StepDeadline::responsibleParty)
        .collect(Collectors.toSet());
  }

  private static CaseScenario answers(CaseScenario story, PersonId person, String agency) {
    return story.by(person).does(CaseScenario.answersDefaultQuestion(agency));
  }

  @Test
  void gives_an_agency_access_to_the_case_until_it_has_answered() {
    CaseScenario asked = owedBy(every());
    assertTrue(
        AccessEngine.checkAccess(asked.caseFile(), asked.assessment(), PeopleFixtures.CLERK)
            .open());
    CaseScenario answered = answers(asked, PeopleFixtures.CLERK, "icb");
    assertFalse(
        AccessEngine.checkAccess(answered.caseFile(), answered.assessment(), PeopleFixtures.CLERK)
            .open());
    CaseScenario involved =
        answered
            .by(PeopleFixtures.MANAGER)
            .does(new AgencyEvent.AgenciesNamed("r1", Set.of("icb")));
    assertTrue(
        AccessEngine.checkAccess(involved.caseFile(), involved.assessment(), PeopleFixtures.CLERK)
            .open());
  }

  @Test
  void of_one_kind_is_owed_by_those_of_that_kind_alone() {
    CaseScenario asked =
        owedBy(new Owner.EveryAgency(Optional.of("statutory"), "every statutory agency"));
    assertEquals(Set.of("agency:council", "agency:police", "agency:icb"), owing(asked));
    List<Reason> refused =
        asked.by(PeopleFixtures.HEAD).isRefused(CaseScenario.answersDefaultQuestion("schools"));
    assertEquals(
        "Northshire Schools has not been asked for a return in this review.",
        refused.get(0).message());
    assertEquals(
        Optional.of("Only every statutory agency can send this return."), refused.get(0).remedy());
  }
}
