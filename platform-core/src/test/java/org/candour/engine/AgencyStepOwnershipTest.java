package org.candour.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.engine.PeopleFixtures.DIRECTOR;
import static org.candour.engine.PeopleFixtures.HEAD;
import static org.candour.engine.PeopleFixtures.INSPECTOR;
import static org.candour.engine.TestDates.day;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.ProgressEvent;
import org.candour.domain.pathway.Guards;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;
import org.candour.domain.pathway.TimeLimit;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.OnDate;
import org.candour.engine.assessment.HiddenStep;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** The council, the police and health are asked for a return; the head teacher's agency is not. */
@DisplayName("A step that each involved agency answers")
class AgencyStepOwnershipTest {
  private static final Owner INVOLVED = new Owner.EachInvolvedAgency("each involved agency");
  private static final JournalEvent PLANNED =
      new ProgressEvent.StepDatePlanned("r1", "returns", new OnDate(day("Thu 5 Mar 2026")));

  @Test
  void can_be_given_a_date_only_by_an_agency_that_was_asked() {
    CaseScenario asked = CaseScenario.referred().asked();

    assertThat(asked.by(INSPECTOR).does(PLANNED).step("returns").planned()).isPresent();
    assertThat(CaseScenario.messages(asked.by(HEAD).isRefused(PLANNED)))
        .singleElement()
        .asString()
        .contains("can only be set by");
  }

  @Test
  void belongs_to_the_asked_agencies_even_if_it_has_no_deadline() {
    CaseScenario asked = askedFor(returns().step());

    assertThat(asked.step("returns").due()).isNotEmpty().allMatch(due -> due.dueBefore().isEmpty());
    assertThat(asked.by(INSPECTOR).does(PLANNED).step("returns").planned()).isPresent();
    assertThat(CaseScenario.messages(asked.by(HEAD).isRefused(PLANNED)))
        .singleElement()
        .asString()
        .contains("can only be set by");
  }

  @Test
  void can_be_extended_by_each_involved_agency_and_no_other_if_the_policy_says_so() {
    CaseScenario asked = askedFor(extendableByInvolvedAgencies());
    JournalEvent extended = CaseScenario.extended("returns", "NS-H-03", "Fri 20 Mar 2026");

    assertThat(asked.by(INSPECTOR).does(extended).caseFile().journal())
        .hasSize(asked.caseFile().journal().size() + 1);
    assertThat(CaseScenario.messages(asked.by(HEAD).isRefused(extended)))
        .singleElement()
        .asString()
        .contains("each involved agency");
  }

  @Test
  void is_hidden_from_the_owner_of_a_step_that_is_blind_to_it() {
    assertThat(hiddenFrom(HEAD, "head")).containsExactly("returns");
  }

  @Test
  void is_not_hidden_from_such_an_owner_whose_agency_must_answer_it() {
    assertThat(hiddenFrom(INSPECTOR, "inspector")).isEmpty();
  }

  private static DutyBuilder returns() {
    return PathwayFixtures.duty(
        "returns", "Return what you hold", "NS-K-04", INVOLVED, PathwayFixtures.after("request"));
  }

  private static Step extendableByInvolvedAgencies() {
    TimeLimit limit =
        PathwayFixtures.within("NS-H-03", PathwayFixtures.elapsed(10), PathwayFixtures.REFERRAL);
    TimeLimit.Extension extension =
        new TimeLimit.Extension(
            RuleFixtures.rule("NS-H-04", "An agency may take more time."), List.of(INVOLVED));
    return returns()
        .by(new TimeLimit(limit.rule(), limit.shape(), false, Optional.of(extension)))
        .step();
  }

  private static CaseScenario askedFor(Step returns) {
    return asked(PathwayFixtures.changing("returns", plain -> returns));
  }

  private static CaseScenario asked(ReviewType type) {
    return CaseScenario.referredUnder(Northshire.first(type)).asked();
  }

  private static List<String> hiddenFrom(PersonId person, String post) {
    CaseScenario story =
        asked(withBlindOpinion(post)).by(DIRECTOR).does(CaseScenario.returns("council"));
    return AccessEngine.visibleTo(story.caseFile(), story.assessment(), person)
        .hiddenSteps()
        .stream()
        .map(HiddenStep::step)
        .map(Step::id)
        .toList();
  }

  private static ReviewType withBlindOpinion(String post) {
    Owner owner = new Owner.HolderOf(post, post);
    Step opinion =
        PathwayFixtures.duty("opinion", "Give an opinion", "NS-K-30", owner, Guards.none()).step();
    return RecordCopy.with(
        PathwayFixtures.adding(opinion), "blind", Map.of("opinion", Set.of("returns")));
  }
}
