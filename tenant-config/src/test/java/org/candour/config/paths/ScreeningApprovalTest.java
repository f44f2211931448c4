package org.candour.config.paths;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Map;
import org.candour.config.PolicyFixtures;
import org.candour.domain.journal.EntryFlag;
import org.candour.engine.progress.ReviewProgress;
import org.candour.engine.progress.ReviewStage;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The approval of a screening decision")
class ScreeningApprovalTest {
  private static final String POLICY =
      PolicyFixtures.HEADER
          + """
      tags: { business-unit: the business unit }
      agencies: { council: { name: Council }, school: { name: Education } }
      posts: { manager: { name: Manager, is: business-unit }, chair: { name: Chair } }
      facts: { concern: { name: There is concern, takes: yes or no } }
      reviews:
        appraisal:
          name: Appraisal
          concept: adult review
          rule: NS-G-01
          says: Cases are appraised.
          cites: Handbook
          level: refuse
          tests: { met: { name: Concern, rule: NS-G-01, strength: have regard, fact: concern } }
          referral: { rule: NS-G-01, facts: [concern] }
          stages: [Returns, Decision]
          steps:
            screen: { decision: Screening, who: manager, rule: NS-G-01, options: { go: Go, stop: Stop }, if they disagree: not set }
            approve: { endorsement: Approval, on: screen, who: chair, rule: NS-G-01, silence means: waits, outcomes: { agreed: { name: Agreed, then: goes on } } }
            returns: { duty: Return, who: each involved agency, rule: NS-G-01, stage: Returns, after: [approve], needed until: decide }
            decide: { decision: Decision, who: manager, rule: NS-G-01, stage: Decision, options: { hold: Hold, none: None }, if they disagree: not set, asks: { concern: { rule: NS-G-01 } } }
            reviews: { duty: Management review, who: each involved agency, rule: NS-G-01, after: [{ decide: hold }] }
      """;

  private final CaseDriver driver =
      CaseDriver.of(PolicyFixtures.read(POLICY).framework().orElseThrow())
          .post("manager", "chair")
          .by("manager");

  @BeforeEach
  void screen() {
    driver.refers("appraisal", "council", Map.of("concern", CaseDriver.yes()), Map.of());
    driver.does(driver.decides("screen", "go", Map.of()));
  }

  private void approve() {
    driver
        .by("chair")
        .does(driver.answers("approve", "agreed", Map.of()))
        .by("manager")
        .later(Duration.ofHours(1));
  }

  @Test
  void comes_before_agencies_learn_of_the_case_unless_a_reason_is_given() {
    assertThat(driver.refused(driver.agencies("school"))).contains("“Approval” must come first");
    driver.because("They must secure their records.").does(driver.agencies("council"));
    approve();

    driver.does(driver.agencies("school"));

    assertThat(driver.journal())
        .filteredOn(entry -> entry.verdict().has(EntryFlag.Kind.OVERRIDDEN))
        .hasSize(1);
  }

  @Test
  void keeps_the_case_out_of_the_decision_stage() {
    assertThat(
            ReviewProgress.of(driver.assessment().reviews().get(0), driver.assessment().about())
                .currentStage())
        .map(ReviewStage::name)
        .contains("Returns");
  }

  @Test
  void is_not_put_in_doubt_by_a_later_decisions_own_answers() {
    approve();

    driver.does(driver.decides("decide", "none", Map.of("concern", CaseDriver.no())));

    assertThat(driver.assessment().findings()).isEmpty();
  }
}
