package org.candour.config.paths;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.config.PolicyFixtures;
import org.candour.domain.framework.Framework;
import org.candour.domain.journal.ActionPlanEvent.ActionAgreed;
import org.candour.domain.pathway.Step;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.access.RecipientResolver;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A circulated action plan")
class CirculatedPlanTest {
  private static final Framework POLICY =
      PolicyFixtures.parse(
          PolicyFixtures.HEADER
              + """
              tags: { business-unit: the business unit }
              agencies: { police: { name: Police }, school: { name: School }, hospital: { name: Hospital }, housing: { name: Housing } }
              posts: { manager: { name: Manager, is: business-unit } }
              reviews:
                local:
                  name: Local review
                  concept: local review
                  rule: NS-01
                  says: Cases are reviewed.
                  cites: Handbook
                  level: remind
                  referral: { rule: NS-01 }
                  steps:
                    plan: { duty: Plan circulated, who: manager, rule: NS-01, makes: actions, tells: [each involved agency] }
                    brief: { duty: Agencies briefed, who: manager, rule: NS-01, tells: [each involved agency] }
              """);

  /** No agency is involved, and Housing has no users. */
  private final CaseDriver driver =
      CaseDriver.of(POLICY)
          .post("manager")
          .worksFor("teacher", "school")
          .worksFor("caretaker", "school")
          .worksFor("nurse", "hospital")
          .by("manager")
          .refers("local", "police", Map.of(), Map.of())
          .does(action(1, "school", Optional.of(new PersonId("teacher"))))
          .does(action(2, "housing", Optional.empty()));

  private static ActionAgreed action(int number, String agency, Optional<PersonId> owner) {
    return new ActionAgreed(
        "action-" + number,
        CaseDriver.REVIEW,
        Optional.empty(),
        Optional.empty(),
        agency,
        owner,
        LocalDate.of(2026, 9, 1),
        Map.of(
            ActionAgreed.TEXT, CaseDriver.text("Train staff."),
            ActionAgreed.MEASURE, CaseDriver.text("All are trained.")));
  }

  private RecipientResolver recipients() {
    return new RecipientResolver(driver.caseFile(), driver.assessment(), driver.review());
  }

  private Step.Obligation duty(String id) {
    return (Step.Obligation) driver.step(id).step();
  }

  @Test
  void goes_to_each_actions_owner_but_not_to_their_colleagues_or_other_agencies() {
    assertThat(recipients().notifiedBy(duty("plan"))).containsExactly(new PersonId("teacher"));
    assertThat(recipients().notifiedBy(duty("brief"))).isEmpty();
  }

  @Test
  void names_an_agency_with_an_action_and_no_one_to_email() {
    assertThat(recipients().unreachableActionOwners(duty("plan"))).isEqualTo(List.of("Housing"));
    assertThat(recipients().unreachableActionOwners(duty("brief"))).isEmpty();
  }
}
